// Tests the figure in common authoring environments: frameworks that set properties, Markdown, and
// server-side builds without a DOM.

import { execFileSync } from "node:child_process";
import { expect, html, servers, test } from "./article.js";

const four = "consensus 1\nprotocol raft\nservers 4\n";

test("a framework can create a figure before the module loads and update it later", async ({
  page,
  site,
  baseURL,
}) => {
  await page.goto(site.put("/article", html("")));
  await page.evaluate((text) => {
    const figure = document.createElement("consensus-playground");
    document.querySelector("main").append(Object.assign(figure, { text, width: 500, show: "stage" }));
  }, four);
  await page.addScriptTag({ url: `${baseURL}embed.js`, type: "module" });
  await expect(servers(page)).toHaveCount(4);
  const figure = page.locator("consensus-playground");
  expect(await figure.evaluate((it) => it.clientWidth)).toBe(500);
  await figure.evaluate((it, text) => Object.assign(it, { text }), four.replace("4", "5"));
  await expect(servers(page)).toHaveCount(5);
  await figure.evaluate((it) =>
    Object.assign(it, { text: null }).append("consensus 1\nprotocol raft\nservers 2\n"),
  );
  await expect(servers(page)).toHaveCount(2);
});

/** How Markdown renderers output a scenario that contains a blank line. See also www/playground/embed/inline.test.js. */
const RENDERED = [
  `<pre><code class="language-consensus">${four}\nsubmit c1 -&gt; n1 set x=1\n</code></pre>`,
  `<script type="text/plain">\n${four}<p>submit c1 -&gt; n1 set x=1\n</script>`,
];
test("a scenario with a blank line survives Markdown rendering", async ({ page, show }) => {
  const figures = RENDERED.map((inside) => `<consensus-playground>\n${inside}\n</consensus-playground>`);
  await show(figures.join("\n"));
  for (const n of RENDERED.keys()) {
    const figure = page.locator("consensus-playground").nth(n);
    await expect(servers(figure)).toHaveCount(4);
    expect(await figure.evaluate((it) => it.toText())).toContain("submit c1 -> n1 set x=1");
  }
});

test("the module can be imported without a DOM", () => {
  const module = new URL("../../../www/dist/embed.js", import.meta.url).href;
  const code = `await import(${JSON.stringify(module)}); console.log(typeof document, typeof HTMLElement);`;
  const stdout = execFileSync(process.execPath, ["--input-type=module", "--eval", code], {
    encoding: "utf8",
  });
  expect(stdout).toBe("undefined undefined\n");
});
