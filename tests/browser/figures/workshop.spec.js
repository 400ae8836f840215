// Tests a user's program in a figure on a third-party page.

import { frameSnippet } from "../../../www/playground/share/snippets.js";
import { decodeProgramLink, encodeProgramLink } from "../../../www/workshop/program/link.js";
import { callFigure, expect, html, read, servers, test, three } from "./article.js";

const source = `// <b>Not markup</b>\n${read("www/workshop/examples/raft.js")}`;
const linkTo = (source) => encodeProgramLink({ source, stage: "retries", run: "", passed: null });
const figureOf = (link) => `<consensus-playground link="${link}" autoplay></consensus-playground>`;
const run = (scope) => scope.getByRole("button", { name: "Run", exact: true });
const open = (page, method, what) =>
  page
    .locator("consensus-playground")
    .evaluate((figure, [method, what]) => void figure[method](what).catch(() => {}), [method, what]);

test("a program waits for Run, is included in its links, and can be replaced by another run", async ({
  page,
  show,
}) => {
  const asked = [];
  page.on("request", (request) => asked.push(request.url()));
  await show(figureOf(linkTo(source)));
  const seeking = callFigure(page, "seekTime", 2_000_000);
  await expect(page.getByRole("region", { name: "The program's source" })).toContainText("<b>Not markup</b>");
  expect([page.workers(), asked.filter((url) => url.endsWith(".wasm"))]).toEqual([[], []]);
  await run(page).click();
  await seeking;
  await callFigure(page, "crash", "leader");
  const link = await callFigure(page, "toLink", true);
  expect(decodeProgramLink(link)).toMatchObject({ source, run: expect.stringMatching(/./) });
  await expect(page.getByRole("link", { name: "Open in the editor" })).toHaveAttribute(
    "href",
    /\/write\.html#program1=/,
  );

  await expect(callFigure(page, "fromText", "consensus 1\nnonsense\n")).rejects.toThrow();
  expect(await callFigure(page, "toText")).toMatch(/protocol program.*crash/s);
  await callFigure(page, "fromText", three);
  expect((await callFigure(page, "info")).protocol.key).toBe("raft");
  await open(page, "fromLink", link);
  await run(page).click();
  await expect(page.getByRole("button", { name: /^n\d .*down/ })).toHaveCount(1);
  await open(page, "fromLink", linkTo("\nlet = ;"));
  await run(page).click();
  await expect(page.getByRole("alert")).toContainText("This program can't be run (line 2)");
});

test("a program doesn't run where workers are blocked", async ({ page, show }) => {
  await page.addInitScript(() => Object.assign(globalThis, { Worker: undefined }));
  await show(figureOf(linkTo(source)));
  await run(page).click();
  await expect(page.getByRole("alert")).toContainText("Programs run in a worker");
});

test("a program runs in an iframe, whose link leads to the editor", async ({ page, site, baseURL }) => {
  const embedding = { root: baseURL, link: linkTo(source), title: "Raft", width: 640, height: 420 };
  await page.goto(site.put("/article", html(frameSnippet({ ...embedding, theme: "auto" }))));
  const frame = page.frameLocator("iframe");
  await run(frame).click();
  await expect(servers(frame)).toHaveCount(3);
  const opening = page.waitForEvent("popup");
  await frame.getByRole("link", { name: "Open in the editor" }).click();
  await expect(await opening).toHaveURL(/\/write\.html#program1=/);
});
