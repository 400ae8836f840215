import { readFileSync } from "node:fs";
import { encodeProgramLink } from "../../www/workshop/program/link.js";
import { violationsInBothThemes } from "./support/axe.js";
import { settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const button = (page, name) => page.getByRole("button", { name, exact: true });
const headline = (page) => page.getByRole("heading", { level: 1 });
const code = (page) => page.getByRole("textbox", { name: "Program" });
const strip = (page) => page.getByRole("group", { name: "What the program did" });
const cluster = (page) => page.getByRole("region", { name: "Cluster" });

test("deleting a line leads to a failing run, which can be stepped through and fixed", async ({ page }) => {
  await page.goto("./write.html");
  await page.getByRole("group", { name: "Lines to delete" }).getByRole("button").last().click();
  await button(page, "Attack").click();
  await settled(page);
  await expect(headline(page)).toHaveText(/^Broken at event \d+/);

  await button(page, "Start").click();
  await expect(strip(page)).toContainText("Event 1 of");
  await expect(button(page, /invariants hold/)).toBeHidden();
  await button(page, "Step").click();
  await expect(strip(page)).toContainText("Event 2 of");
  await button(page, "Failure").click();
  await expect(code(page).locator(".ran").first()).toBeVisible();
  expect(await violationsInBothThemes(page, page.locator("program-editor"))).toEqual([]);

  await button(page, "Put the line back").click();
  await expect(headline(page)).toHaveText("This run no longer fails.");
});

test("a double vote is explained by its two leaders, and opens at the second vote", async ({ page }) => {
  const raft = readFileSync(new URL("../../www/workshop/examples/raft.js", import.meta.url), "utf8");
  await page.goto("./write.html");
  await code(page).press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await page.keyboard.insertText(raft.replace("&& isFree", ""));
  await button(page, "Attack").click();
  await settled(page);

  await expect(headline(page)).toHaveText(/^n1 and n2 both lead term 1 at event \d+\. Broken at/);
  await expect(page.getByText(/The trouble starts at event \d+: .*vote/)).toBeVisible();
});

test("the workshop shows twenty lines of code and the playback controls on a small laptop", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto("./write.html#workshop/replicate");
  await expect(page.getByRole("region", { name: "Instructions" })).toBeVisible();
  await expect(code(page).locator(".cm-line").nth(19)).toBeInViewport({ ratio: 1 });
  await expect(button(page, "Step")).toBeInViewport({ ratio: 1 });
  expect((await page.locator("playground-stage").boundingBox()).height).toBeGreaterThan(250);

  await button(page, "API").click();
  await expect(page.getByText("Role: role · Term: term")).toBeVisible();
});

test("the examples' longest lines fit the editor on a small laptop", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto("./write.html#example/pbft");
  const lines = await code(page)
    .locator(".cm-line")
    .evaluateAll((all) => all.map(({ textContent, offsetHeight }) => [textContent.length, offsetHeight]));

  expect(Math.max(...lines.map(([length]) => length))).toBe(76);
  expect(Math.max(...lines.map(([, height]) => height))).toBeLessThan(1.5 * lines[0][1]);
});

test("nothing moves when the user attacks, steps or opens a tab", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto("./write.html");
  await page.getByLabel("What the attack tries").selectOption("byzantine");
  await settled(page);

  const parts = [
    ".cm-scroller",
    "playground-stage",
    "playground-log-grid",
    "playground-panel",
    ".actions .go",
  ];
  const boxes = () =>
    Promise.all(
      [...parts.map((part) => page.locator(part)), button(page, "Step")].map((one) => one.boundingBox()),
    );
  const before = await boxes();

  const tab = (name) => page.getByRole("tab", { name });
  const presses = ["Attack", "Start", "Step", "Failure", "Why?"].map((name) => button(page, name));
  for (const control of [...presses, ...["Events", "Step", "Inspect", "Task"].map(tab)]) {
    await control.click();
    await settled(page);
    expect(await boxes(), String(control)).toEqual(before);
  }
  await expect(headline(page)).toHaveText(/^Broken/);
});

test("on a phone, the code and the cluster take turns, and the task is shown with both", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto("./write.html");
  await expect(headline(page)).toBeInViewport();
  await expect(code(page)).toBeVisible();
  await expect(page.locator("playground-stage")).toBeHidden();

  await page.getByRole("banner").getByRole("button", { name: "3 servers" }).click();
  await page.getByRole("menuitemradio", { name: "5" }).click();
  await expect(page.locator("playground-stage .server:visible")).toHaveCount(5);
  await expect(headline(page)).toBeInViewport();
  await expect(code(page)).toBeHidden();
});

test("a link waits for Run and leaves the user's draft alone", async ({ page }) => {
  await page.goto("./write.html#workshop/elect");
  await code(page).focus();
  await page.keyboard.type("let mine = ;");
  await expect(strip(page)).toContainText("Line 1");

  const source = 'let role = "follower", term = 0;\nsetTimer("tick", 10);\nonTimer("tick", () => {});\n';
  const link = encodeProgramLink({ source, stage: "elect", run: "", passed: { seed: 1, schedules: 500 } });
  await page.goto("about:blank");
  await page.goto(`./write.html#${link}`);
  await expect(headline(page)).toHaveText("The sender says this program passed 500 schedules.");
  expect(await page.locator("write-page").evaluate(({ cluster }) => cluster.connection.host)).toBeNull();
  await button(page, "Run").click();
  await expect(cluster(page).getByRole("button", { name: "Partition", exact: true })).toBeVisible();
  await button(page, "Repeat this attack").click();
  await settled(page);
  await expect(headline(page)).toContainText("no leader");
  expect(await violationsInBothThemes(page)).toEqual([]);

  await page.goto(`./write.html#${link.slice(0, -9)}`);
  await expect(page.getByRole("alert")).toContainText("truncated");
  await button(page, "Drafts").click();
  await page.getByRole("menuitem", { name: /^Workshop/ }).click();
  await expect(code(page)).toContainText("let mine = ;");
});

/** Reloads without `settled`, which would write any link that is still waiting. */
async function reload(page) {
  await page.reload();
  await expect(page.locator("playground-stage")).toBeAttached();
  await settled(page);
}

test("a reload keeps a failure, also once its run has been changed by keyboard", async ({ page }) => {
  await page.goto("./write.html");
  await page.getByRole("group", { name: "Lines to delete" }).getByRole("button").last().click();
  await button(page, "Attack").click();
  await settled(page);
  const verdict = await headline(page).textContent();

  await button(page, "Start").click();
  await page.getByRole("button", { name: /^n2 / }).press("Enter");
  await page.getByRole("menuitem", { name: /^Crash/ }).press("Enter");
  await settled(page);
  await reload(page);
  await expect(headline(page)).toHaveText(verdict);
  await expect(page.getByRole("button", { name: /^n2 .*down/ })).toBeVisible();

  await button(page, "Failure").click();
  await expect(strip(page)).toContainText(/Event (\d+) of \1/);
  await button(page, "Put the line back").click();
  await expect(headline(page)).toHaveText("This run no longer fails.");
  await reload(page);
  await expect(headline(page)).toHaveText("This run no longer fails.");
});

test("a reload keeps a run made by keyboard, the latest keystroke and the way back from a solution", async ({
  page,
}) => {
  await page.goto("./write.html#workshop");
  await page.getByRole("button", { name: /^n2 / }).press("Enter");
  await page.getByRole("menuitem", { name: /^Crash/ }).press("Enter");
  await settled(page);
  await code(page).focus();
  await page.keyboard.type("// mine ");
  await reload(page);
  await expect(code(page)).toContainText("// mine");
  await expect(page.getByRole("button", { name: /^n2 .*down/ })).toBeVisible();

  await button(page, "Solution").click();
  await code(page).press("Space");
  await reload(page);
  await expect(button(page, "Back to my code")).toBeVisible();

  await button(page, /Replicate/).click();
  await button(page, "Back to my code").click();
  await expect(code(page)).toContainText("// mine");
});

/** Opens a program as if it were a file. */
async function openProgram(page, source) {
  await page.goto("./write.html");
  await settled(page);
  await page
    .locator("write-page")
    .evaluate((element, text) => element.openFile(new File([text], "test.js")), source);
  await settled(page);
}

test("search reaches lines that aren't drawn, and replacing them all is one edit", async ({ page }) => {
  await page.goto("./write.html");
  const panel = page.locator(".cm-search");
  await code(page).press("ControlOrMeta+f");
  await page.keyboard.type("lastapplied");
  await page.keyboard.press("Shift+Enter");
  await expect(code(page).getByText("apply(lastApplied, command)")).toBeInViewport();
  expect(await violationsInBothThemes(page, panel)).toEqual([]);

  await page.getByRole("textbox", { name: "Replace with" }).fill("done");
  await button(page, "Replace all").click();
  await expect(code(page)).toContainText("apply(done, command)");

  await page.keyboard.press("Escape");
  await page.keyboard.press("ControlOrMeta+z");
  await expect(panel).toBeHidden();
  const source = await page.locator("write-page").evaluate(({ workbench }) => workbench.draft.source);
  expect(source.match(/lastApplied/g)).toHaveLength(5);
});

test("the API and property names are completed, and an undefined name is marked once it has been typed", async ({
  page,
}) => {
  await openProgram(page, "const disk = persistent({ term: 0, log: [] });\nonRequest((command) => {\n\n});");
  await code(page).locator(".cm-line").nth(2).click();
  const options = page.getByRole("listbox", { name: "Completions" }).getByRole("option");
  await page.keyboard.type("redir");
  await expect(options).toHaveText(["redirect(command, server)"]);
  await page.keyboard.type("ect(command); command.k");
  await expect(options).toHaveText(["key"]);
  await page.keyboard.type("ey; disk.t");
  await expect(options).toHaveText(["term"]);

  const mark = code(page).locator(".cm-lintRange-warning");
  await page.keyboard.type("erm = comand");
  await page.locator("write-page").evaluate(({ workbench }) => workbench.reload());
  await settled(page);
  await expect(mark).toBeHidden();

  await page.keyboard.type(".seq;");
  await expect(mark).toHaveText("comand");
  await expect(strip(page)).toContainText("Line 3: comand isn't defined. Did you mean command?");
});

test("the console holds a long run's output, and a line that is found leads to its event", async ({
  page,
}) => {
  await openProgram(
    page,
    `let tick = 0;
    setTimer("tick", 10);
    onTimer("tick", () => {
      tick += 1;
      for (let n = 1; n <= 100; n++) console.log(\`tick \${tick}, part \${n};\`);
      if (tick < 100) setTimer("tick", 10);
    });`,
  );
  await page
    .locator("program-cluster")
    .evaluate(({ player }) => player.move((cursor) => cursor.seekTime(2_000_000)));
  await button(page, "Console").click();
  await settled(page);

  const output = page.getByRole("region", { name: "Console" });
  const lines = output.getByRole("listbox").getByRole("option");
  await expect(output).toContainText("30,000 lines");
  await expect(lines.last()).toContainText("tick 100, part 100;");
  await expect(lines.last()).toBeInViewport();
  expect(await lines.count()).toBeLessThan(60);

  await output.getByRole("textbox").fill("Tick 42, part 7;");
  await output.getByRole("combobox").selectOption("n2");
  await expect(output).toContainText("1 of 30,000");
  await lines.click();
  await expect(strip(page)).toContainText(/420 ms: n2.*tick: 41 → 42/s);
  expect(await violationsInBothThemes(page, output)).toEqual([]);

  await output.getByRole("textbox").fill("");
  await output.getByRole("listbox").press("Home");
  await expect(strip(page)).toContainText("tick: 0 → 1");
  await expect(lines.first()).toBeInViewport();
});
