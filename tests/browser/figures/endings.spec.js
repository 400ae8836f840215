// Tests stories with two endings, in a figure and as somebody's own link.

import { globSync } from "node:fs";
import { bookmarkOf } from "../../../www/engine/bookmark.js";
import { Run } from "../../javascript/engines.js";
import { violations } from "../support/axe.js";
import { open, share, stepToOffer } from "../support/cluster.js";
import { settled } from "../support/playback.js";
import { callFigure, expect, figureWith, read, test } from "./article.js";

/** The example article's story of a stale read. */
const STALE_READ = /id="read">\s*<pre hidden>(.*?)<\/pre>/s.exec(read("www/article.html"))[1].trim();
const [BUG, FIX] = ["S2 answers by itself", "S2 asks a majority first"];

const sized = (text, width, height) => figureWith(text, `style="width: ${width}px" height="${height}"`);
const ending = (scope, name) => scope.getByRole("group", { name, exact: true });
const announced = (page) => page.locator("playground-figure [aria-live]").last();

test("a figure labels both endings, and returns to one picture when the user acts", async ({
  page,
  show,
}) => {
  await show(sized(STALE_READ, 720, 420));
  await callFigure(page, "goToStep", 3);
  await expect(ending(page, "reads local")).toContainText(BUG);
  await expect(ending(page, "reads read-index")).toContainText(FIX);
  await expect(announced(page)).toHaveText(new RegExp(`^reads local: ${BUG}.* reads read-index: ${FIX}`));
  expect(await violations(page)).toEqual([]);

  const { clients } = await callFigure(page, "frame");
  expect(clients[0].ops.at(-1).outcome, "methods belong to the second ending").not.toBe("ok");

  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await expect(page.locator(".print > .sides")).toContainText(/2 of 3.*3 of 3/);
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));

  await callFigure(page, "act", "heal");
  await expect(page.locator("playground-stage")).toHaveCount(1);
});

test("the README's figure opens on a pair", async ({ page, show }) => {
  await show(/`(<consensus-playground link=.*?)`/.exec(read("README.md"))[1]);
  await expect(ending(page, "Without the rule")).toBeVisible();
  await expect(ending(page, "With the rule")).toBeVisible();
});

test("a narrow figure switches between its endings, and any move switches back", async ({ page, show }) => {
  await show(sized(STALE_READ, 366, 480));
  await callFigure(page, "goToStep", 3);
  await expect(ending(page, "reads local")).toBeHidden();

  await page.getByRole("button", { name: "reads local" }).click();
  await expect(ending(page, "reads local")).toContainText(BUG);
  await expect(ending(page, "reads read-index")).toBeHidden();
  await expect(announced(page)).toContainText(`reads local: ${BUG}`);

  await callFigure(page, "goToStep", 2);
  await callFigure(page, "goToStep", 3);
  await expect(ending(page, "reads read-index")).toContainText(FIX);
});

test("a figure's link opens the ending that is on screen", async ({ page, show }) => {
  const linked = async () => {
    await settled(page);
    const href = await page.getByRole("link", { name: "Open in the playground" }).getAttribute("href");
    return bookmarkOf(Run.fromLink(href).frame());
  };
  await show(sized(STALE_READ, 366, 480));
  await callFigure(page, "goToStep", 2);
  const failure = await linked();

  await callFigure(page, "goToStep", 3);
  expect(await linked()).toMatchObject({ inEnding: true });
  await page.getByRole("button", { name: "reads local" }).click();
  expect(await linked()).toEqual(failure);

  await callFigure(page, "stepBack");
  expect(await linked()).toEqual(bookmarkOf(await callFigure(page, "frame")));
});

test("a question in a second ending has room in its column", async ({ page, show }) => {
  const question =
    'ask "Does c1 get an answer?"\nanswer "Yes" if c1.last == ok\nanswer "No" if c1.last != ok';
  await show(sized(STALE_READ.replace(/^ *replay$/m, `replay to step 1\n${question}\nreplay`), 720, 420));
  await callFigure(page, "goToStep", 3);

  const asked = ending(page, "reads read-index").locator(".narration");
  await expect(asked).toContainText("Does c1 get an answer?");
  expect(await asked.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBeLessThan(
    2,
  );
});

test("somebody's own story has no next rule", async ({ page }) => {
  await open(page, `#text8=${encodeURIComponent(read("www/content/rules/raft/one-vote-per-term.scenario"))}`);
  await stepToOffer(page, "See the answer");
  await expect(page.getByRole("button", { name: "Next rule" })).toHaveCount(0);
});

test("a link shows two settings side by side, and Share opens on that pair", async ({ page }) => {
  await open(page, `#text8=${encodeURIComponent(STALE_READ)}`);
  await stepToOffer(page, "Turn on read-index");
  await page.getByRole("button", { name: "Turn on read-index" }).click();
  await expect(page.getByRole("region", { name: "reads local" })).toContainText(BUG);
  await expect(page.getByRole("button", { name: /rule|Answer/ })).toHaveCount(0);

  const dialog = await share(page);
  await dialog.getByRole("textbox", { name: "Title" }).fill("My own words");
  await dialog.getByRole("button", { name: "Save picture" }).click();
  await expect(dialog.getByRole("textbox", { name: "Opens at this moment" })).toHaveValue(/#my-own-words/);
  await expect(ending(dialog, "reads local")).toContainText(BUG);
  await expect
    .poll(() => dialog.locator("playground-picture").evaluate(({ svg }) => svg))
    .toMatch(/reads local: .* reads read-index: /);
});

test("Share has room for five servers' endings, saves the previewed pair and embeds the opening", async ({
  page,
}) => {
  await open(page, "#rules/raft/commit-own-term-only/1");
  const dialog = await share(page);
  await callFigure(page, "goToStep", 8);
  for (const name of ["Without the rule", "With the rule"]) await expect(ending(dialog, name)).toBeVisible();

  await dialog.getByRole("button", { name: "Save picture" }).click();
  await expect
    .poll(() => dialog.locator("playground-picture").evaluate(({ svg }) => svg))
    .toMatch(/<title>Without the rule: .* With the rule: /);

  await dialog.getByRole("button", { name: "Show the embed code" }).click();
  const code = dialog.getByLabel("Paste this into your page");
  const [opening] = (await callFigure(page, "info")).story;
  await expect(code).toHaveValue(/height="560".*<img alt=/);
  expect(await code.inputValue()).toContain(`<img alt="${opening.text}"`);
  await dialog.getByRole("checkbox", { name: "Include a picture" }).uncheck();
  await expect(code).not.toHaveValue(/<img/);
});

/** Plays a figure's second ending, and returns what is wrong with it. It runs in the page. */
async function faultsIn(element) {
  const { story, struck } = await element.info();
  const lines = story.filter(({ kind }) => kind !== "stop" && kind !== "invite").map(({ line }) => line);
  const figure = element.shadowRoot.querySelector("playground-figure");
  const all = (selector, root = figure.shadowRoot) => [
    ...root.querySelectorAll(selector),
    ...[...root.querySelectorAll("*")].flatMap(({ shadowRoot }) =>
      shadowRoot ? all(selector, shadowRoot) : [],
    ),
  ];
  const boxes = (selector, root) => all(selector, root).map((one) => one.getBoundingClientRect());
  const placeOf = (selector) => JSON.stringify(boxes(selector));
  const goTo = async (line) => {
    await element.goToStep(lines.indexOf(line) + 1);
    await figure.settled();
  };

  // Rounded corners and outlines may touch.
  const overlap = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 3 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;

  await goTo(struck.pairs[0][0]);
  const buttons = placeOf(".figure, .controls .back, .controls .main");
  const pictures = new Set(figure.pair.isNarrow ? [placeOf(".picture.live")] : []);
  const faults = [];

  for (const [, line] of struck.pairs) {
    await goTo(line);
    pictures.add(placeOf(".picture.live"));
    const isCovered = all(".picture").some((picture) =>
      boxes("svg .tag, .band b", picture).some((note) =>
        boxes(".log .entry, td .cell:not(.empty)", picture).some((entry) => overlap(note, entry)),
      ),
    );
    const found = {
      "has no partner": all(".picture.earlier").length !== 1,
      "moves a button": placeOf(".figure, .controls .back, .controls .main") !== buttons,
      "moves the picture": pictures.size > 1,
      scrolls: all(".narration, .logs").some((one) => one.scrollHeight > one.clientHeight + 1),
      "covers an entry": isCovered,
    };
    faults.push(
      ...Object.keys(found).flatMap((fault) =>
        found[fault] ? `${figure.offsetWidth} px: line ${line} ${fault}` : [],
      ),
    );
  }
  return faults;
}

const RULE_STORIES = globSync("www/content/rules/*/*.scenario")
  .sort()
  .filter((path) => /" replay$/m.test(read(path)));
/** These have a tag next to an entry, and labels between rows of logs. CAMPAIGN=full plays all the others too. */
const CROWDED = /votes-are-a-set|joint-consensus/;
const isPlayed = (path, n) => process.env.CAMPAIGN === "full" || CROWDED.test(path) || n % 40 === 0;

for (const path of RULE_STORIES.filter(isPlayed))
  test(`nothing moves, scrolls or hides an entry in the endings of ${path}`, async ({ page, show }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.setViewportSize({ width: 700, height: 1000 });
    await show(sized(read(path), 640, 420) + sized(read(path), 366, 480));

    for (const figure of await page.locator("consensus-playground").all()) {
      await settled(figure);
      expect.soft(await figure.evaluate(faultsIn)).toEqual([]);
    }
  });
