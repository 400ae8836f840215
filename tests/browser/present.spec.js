// Tests presentation mode: clicker keys, legibility from the back of the room, and the audience's QR code.

import { toSvgPath } from "lean-qr/extras/svg";
import { generate } from "lean-qr/nano";
import { violationsInBothThemes } from "./support/axe.js";
import { bar, caption, chooseInMenu, chooseOption, open, step, storyButton } from "./support/cluster.js";
import { playToStop, settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const LESSON = "a-split-vote-elects-nobody";
/** The minimum font size on a screen that is 1080 pixels high. */
const MIN_PX = 23;

const outcome = (page) => bar(page).locator(".verdict");
const view = (page) => page.getByRole("main", { name: "Presenting" });
const code = (page) => page.getByRole("img", { name: /QR code/ });

/** Opens a lesson step in presentation mode. */
async function present(page, at, lesson = LESSON) {
  await page.goto(`./?present#${lesson}${at > 1 ? `/${at}` : ""}`);
  await expect(view(page)).toBeVisible();
  await expect(step(page)).toHaveText(new RegExp(`^Step ${at} `));
}

async function press(page, key) {
  await settled(page);
  await page.keyboard.press(key);
}

test("a lesson's menu starts the presentation at the same step", async ({ page }) => {
  await open(page, `#${LESSON}/3`);
  await chooseOption(page, "Present");
  await expect(view(page)).toBeVisible();
  await expect(step(page)).toHaveText(/^Step 3 /);
  await expect(storyButton(page)).toBeFocused();
});

test("after a question, the keys reveal the outcome before advancing, and can go back", async ({ page }) => {
  await present(page, 4);
  await expect(caption(page)).toContainText("Who will be the leader for term 1?");
  await expect(outcome(page)).toHaveCount(0);
  for (const [on, back] of [
    ["PageDown", "PageUp"],
    ["Space", "ArrowLeft"],
  ]) {
    await press(page, on);
    await playToStop(page);
    await expect(caption(page), on).toContainText("Nobody wins");
    await expect(outcome(page), on).toHaveText("✓ Nobody: two votes are too few");
    await expect(step(page), on).toHaveText(/^Step 5 /);
    await press(page, back);
    await expect(step(page), back).toHaveText(/^Step 4 /);
    await expect(outcome(page), back).toHaveCount(0);
  }
  await press(page, "PageDown");
  await playToStop(page);
  await expect(outcome(page)).toHaveText("✓ Nobody: two votes are too few");
  await press(page, "PageDown");
  await playToStop(page);
  await expect(caption(page)).toContainText("it tries again in term 2");
});

test("a digit does nothing behind a blank screen, and the point of view that it chooses is labelled", async ({
  page,
}) => {
  await present(page, 4);
  for (const key of "b2b") await press(page, key);
  await playToStop(page);
  await expect(step(page)).toHaveText(/^Step 4 /);

  await press(page, "2");
  await playToStop(page);
  await press(page, "2");
  const label = page.getByRole("button", { name: "n2’s point of view" });
  await expect(label.getByText("Press 0")).toBeVisible();
  await press(page, "0");
  await expect(label).toBeHidden();
});

test("B blanks the screen, F enters full screen, and leaving full screen ends the presentation", async ({
  page,
}) => {
  await present(page, 2);
  const blank = page.getByText("The screen is blank.");
  for (const key of ["b", "PageDown", "Escape"]) {
    await press(page, "b");
    await expect(blank).toHaveCount(1);
    await press(page, key);
    await expect(blank).toHaveCount(0);
    await expect(step(page)).toHaveText(/^Step 2 /);
  }
  await expect(view(page)).toBeVisible();

  await page.keyboard.press("f");
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
  await page.evaluate(() => document.exitFullscreen());
  await expect(view(page)).toHaveCount(0);
});

test("P starts presenting, a reload keeps presenting, and Escape returns to the same step", async ({
  page,
}) => {
  await page.goto(`./#${LESSON}/3`);
  await expect(step(page)).toHaveText(/^Step 3 /);
  await page.keyboard.press("p");
  await expect(view(page)).toBeVisible();
  await expect(page).toHaveURL(new RegExp(`\\?present#${LESSON}/3$`));
  await page.reload();
  await expect(view(page)).toBeVisible();
  await expect(step(page)).toHaveText(/^Step 3 /);
  await page.keyboard.press("Escape");
  await expect(view(page)).toHaveCount(0);
  await expect(step(page)).toHaveText(/^Step 3 /);
  await expect(page).toHaveURL(new RegExp(`/#${LESSON}/3$`));
});

test("the menu appears when the mouse moves and can end the presentation", async ({ page }) => {
  await present(page, 2);
  const banner = page.getByRole("banner");
  await expect(banner).toHaveCSS("opacity", "0");
  await page.mouse.move(200, 200);
  await expect(banner).toHaveCSS("opacity", "1");
  await chooseInMenu(page, "Stop presenting");
  await expect(view(page)).toHaveCount(0);
});

for (const [lesson, at] of [
  ["a-majority-is-not-enough-for-an-entry-of-an-older-term", 7],
  ["a-leader-makes-six-messy-logs-its-own", 3],
])
  test(`“${lesson}” is legible from the back row and nothing is clipped`, async ({ page }) => {
    await present(page, at, lesson);
    for (const [width, height] of [
      [1920, 1080],
      [1280, 720],
      [1024, 768],
    ]) {
      await page.setViewportSize({ width, height });
      await settled(page);
      const minSize = (MIN_PX * Math.min(height, width * 0.75)) / 1080;
      expect(await smallTexts(page, minSize - 0.5), `${width} × ${height}`).toEqual([]);
    }
  });

test("the write lost in Figure 8 is struck out in the log grid", async ({ page }) => {
  await present(page, 9, "a-majority-is-not-enough-for-an-entry-of-an-older-term");
  await expect(page.locator("playground-log-grid s")).toHaveText(["b=2", "b=2"]);
});

/** Returns the text that is smaller than the given size or extends off screen. */
function smallTexts(page, minSize) {
  return page.evaluate((minSize) => {
    const found = [];
    const look = (root) => {
      for (const element of root.querySelectorAll("*")) {
        if (element.shadowRoot) look(element.shadowRoot);
        const text = [...element.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE);
        const words = text.map((node) => node.data.trim()).join("");
        const { width, right, bottom } = element.getBoundingClientRect();
        if (!words || width < 2 || element.closest(".sr, option, style, header")) continue;
        if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
        const size = Number.parseFloat(getComputedStyle(element).fontSize) * element.currentCSSZoom;
        if (size < minSize || right > innerWidth + 1 || bottom > innerHeight + 1)
          found.push(`${words}: ${size.toFixed(1)} px`);
      }
    };
    look(document);
    return found;
  }, minSize);
}

test.describe("on a non-local address", () => {
  test.use({ asksOthers: true });

  test("the QR code links to the start of the run in the normal view", async ({ page, baseURL }) => {
    // Browsers resolve *.localhost to this machine.
    const site = baseURL.replace("127.0.0.1", "lecture.localhost");
    for (const [link, address] of [
      [`#${LESSON}/4`, `${site}#${LESSON}`],
      ["", site],
    ]) {
      await page.goto(`${site}?present${link}`);
      await expect(caption(page)).toBeVisible();
      await press(page, "q");
      await expect(code(page).locator("path")).toHaveAttribute("d", toSvgPath(generate(address)));
      expect((await code(page).boundingBox()).height).toBeGreaterThan(600);
      await press(page, "PageDown");
      await expect(code(page)).toHaveCount(0);
    }
  });
});

test("axe reports no violations in presentation mode", { tag: "@full" }, async ({ page }) => {
  await present(page, 4);
  await page.mouse.move(300, 300);
  expect(await violationsInBothThemes(page), "at a question").toEqual([]);
  await press(page, "PageDown");
  await playToStop(page);
  await expect(outcome(page)).toBeVisible();
  expect(await violationsInBothThemes(page), "at the outcome").toEqual([]);
  await press(page, "q");
  expect(await violationsInBothThemes(page), "at the QR code").toEqual([]);
  await press(page, "q");
  await press(page, "b");
  expect(await violationsInBothThemes(page), "blank").toEqual([]);
});
