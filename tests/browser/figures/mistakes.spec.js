// Checks that authors are told of their mistakes.

import { callFigure, caption, expect, figureWith, test } from "./article.js";

const STORY = 'crash leader\ncaption "The leader has crashed"\nstop\nrun 1s\ncaption "Later"\nstop';
const FAILED = "`crash leader`: no server leads at this moment";
const notice = (page) => page.locator(".notice");

function warningsOf(page) {
  const warnings = [];
  page.on("console", (message) => message.type() === "warning" && warnings.push(message.text()));
  return warnings;
}

test("a figure quotes a failed line once, and keeps playing", async ({ page, show }) => {
  const warnings = warningsOf(page);
  await show(`<consensus-playground><pre hidden>servers 5\n${STORY}</pre></consensus-playground>`);
  await expect(notice(page)).toContainText("Line 2, crash leader: no server leads");

  await callFigure(page, "goToStep", 2);
  await expect(caption(page)).toContainText("Later");
  await page.locator("consensus-playground").evaluate((figure) => figure.setAttribute("theme", "drak"));
  await expect(notice(page)).toContainText(/drak.*crash leader/s);
  expect(warnings).toEqual([expect.stringContaining(`Line 2, ${FAILED}`), expect.stringContaining("drak")]);
});

test("the story page quotes a link's failed line without a number", async ({ page }) => {
  const equalTimeouts = "option election-timeout-min 300ms\noption election-timeout-max 300ms";
  await page.goto(`./#text7=${encodeURIComponent(`consensus 1\nprotocol raft\n${equalTimeouts}\n${STORY}`)}`);
  await expect(notice(page)).toContainText(/^\s*crash leader: no server leads/);
  await expect(caption(page)).toContainText("The leader has crashed");
});

test("a minified scenario gets an error that says so", async ({ page, show }) => {
  const joined = ["protocol zab servers 5", "# ZooKeeper protocol zab servers 5"];
  await show(
    joined.map((line) => `<consensus-playground height="300"> ${line} </consensus-playground>`).join(""),
  );
  await expect(notice(page)).toContainText([/been joined.*<pre>/, /been joined.*<pre>/]);
});

test("a refused call names the server as the author does", async ({ page, show }) => {
  await show(figureWith("names Tokyo Lima Oslo"));
  await callFigure(page, "crash", "Tokyo");
  await expect(callFigure(page, "crash", "Tokyo")).rejects.toThrow("Tokyo is down; restart Tokyo first");
});

test("a figure reports the text around it that points at nothing", async ({ page, show }) => {
  const mention = (id, target) => `<span data-figure="${id}" data-highlight="${target}">it</span>`;
  await show(
    figureWith("servers 3", 'id="f"') + mention("f", "leader") + mention("f", "n9") + mention("g", "n1"),
  );
  await expect(notice(page)).toContainText(/^\s*data-highlight="n9": .*\sdata-figure="g": /s);
});

test("too many names are an error in the page's own text, but not in a link", async ({ page, show }) => {
  const link = `#text8=${encodeURIComponent("consensus 1\nprotocol raft\nnames A B C D")}`;
  await show(
    `${figureWith("names A B C D", 'height="300"')}<consensus-playground link="${link}"></consensus-playground>`,
  );
  await expect(notice(page)).toContainText([
    /more names than servers(?!.*localhost)/s,
    /more names.*localhost/s,
  ]);
});
