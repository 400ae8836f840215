// Opens each kind of layout in a laptop's window at 400 % zoom, where it must only scroll vertically (WCAG 1.4.10).

import { test as onOtherSite } from "./figures/article.js";
import { caption, chooseInHeader, open, share, storyButton } from "./support/cluster.js";
import { playToStop } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const ZOOMED = { width: 320, height: 256 };
/** The smallest usable picture or text, in pixels. */
const MIN_WIDTH = 240;
const MIN_PICTURE_HEIGHT = 140;

const STAGE = "playground-stage";
const TEXT = "playground-story .text";
const GO = "playground-story .go";
const ANSWER = "playground-story .answer >> nth=-1";

/** Each row has a name, an address, and selectors for the picture, the text and the main control. */
// biome-ignore format: one line per screen
const SCREENS = [
  ["the first story", "", STAGE, TEXT, GO],
  ["a lesson's question", "#a-leader-makes-six-messy-logs-its-own/3", "playground-log-grid", TEXT, ANSWER],
  ["a presentation", "?present#a-leader-makes-six-messy-logs-its-own/3", "playground-log-grid", TEXT, ANSWER],
  ["a rule's story", "#rules/raft/commit-own-term-only/4", "main .picture", ".question h2", GO],
  ["the sheet of rules", "?play=rules", "playground-sheet", "playground-sheet .box", "playground-sheet summary >> nth=-1"],
  ["the sandbox", "?play=free", STAGE, "playground-headline", ".playback .first"],
  ["a comparison", "#same-failure-three-protocols-the-entry-dies", "playground-lanes", TEXT, GO],
  ["a game", "?play=build-raft", STAGE, TEXT, GO],
  ["the planner", "#plan", "main", TEXT, GO],
  ["Write your own", "write.html", ".cm-scroller", ".aside", ".actions .go"],
  ["a figure's own page", "embed.html#two-majorities-always-meet/2", STAGE, TEXT, GO],
];

test.beforeEach(({ page }) => page.setViewportSize(ZOOMED));

const sizeOf = (page, selector) => page.locator(`${selector}:visible`).first().boundingBox();
const overflowOf = (box) => box.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);

for (const [name, address, picture, text, control] of SCREENS)
  test(`at 400 % zoom, ${name} has a usable picture, text and main control`, async ({ page }) => {
    await open(page, address);
    expect((await sizeOf(page, picture)).height).toBeGreaterThan(MIN_PICTURE_HEIGHT);
    expect((await sizeOf(page, text)).width).toBeGreaterThan(MIN_WIDTH);
    for (const box of await page.locator("html, consensus-app").all()) expect(await overflowOf(box)).toBe(0);

    await page.locator(control).focus();
    await expect(page.locator(control)).toBeInViewport({ ratio: 0.9 });
    await page.locator(control).click({ trial: true });
  });

test("at 400 % zoom, the caption stays in view while the keyboard advances a story", async ({ page }) => {
  await open(page, "#two-majorities-always-meet");
  await playToStop(page);
  await storyButton(page).focus();
  await expect(caption(page)).toBeInViewport({ ratio: 0.99 });

  await page.keyboard.press("Enter");
  await playToStop(page);
  await expect(caption(page)).toBeInViewport({ ratio: 0.99 });
});

test("at 400 % zoom, “Why?” opens in view and doesn't cover the story's button", async ({ page }) => {
  await open(page, "#rules/raft/commit-own-term-only/4");
  await page.getByRole("button", { name: "Why?" }).click();
  await expect(page.getByRole("heading", { name: "Why it happened" })).toBeInViewport();
  await storyButton(page).click({ trial: true });
});

test("at 400 % zoom, Share has room for its form, and Help doesn't scroll sideways", async ({ page }) => {
  await open(page, "?play=free");
  const dialog = await share(page);
  await expect(dialog.getByRole("button", { name: "Copy link" })).toBeInViewport();
  expect((await dialog.locator(".middle").boundingBox()).height).toBeGreaterThan(MIN_PICTURE_HEIGHT);
  await dialog.getByRole("button", { name: "Close" }).click();

  await chooseInHeader(page, "Help");
  expect(await overflowOf(page.getByRole("dialog", { name: "Help" }))).toBe(0);
});

onOtherSite("a figure in a narrow and short iframe still fits its frame", async ({ page, show, baseURL }) => {
  await show(`<iframe src="${baseURL}embed.html" width="400" height="300" title="Figure"></iframe>`);
  const figure = page.frameLocator("iframe").locator("consensus-playground");
  await expect(figure).toHaveCSS("height", "300px");
});
