import { violations, violationsIn, violationsInBothThemes } from "./support/axe.js";
import {
  chooseInHeader,
  chooseOption,
  clock,
  follow,
  frameDigest,
  menuItem,
  open,
  openAtStart,
  openSandboxTab,
  playbackButton,
  playhead,
  SMALL_CLUSTER,
  server,
  step,
  stepUntilLeader,
  storyButton,
} from "./support/cluster.js";
import { expectHeadline } from "./support/headline.js";
import { playFor, playUntil, settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

test("the keyboard can play, step and crash a server, and moments are announced", async ({ page }) => {
  await openAtStart(page, SMALL_CLUSTER);
  await page.keyboard.press("Space");
  await playFor(page, 1_000);
  await expect(clock(page)).not.toHaveText("0.000 s");
  await page.keyboard.press("Space");
  await expect(playbackButton(page, /^Play/)).toBeVisible();
  await stepUntilLeader(page);
  await page.keyboard.press("Home");
  await expect(clock(page)).toHaveText("0.000 s");
  await page.keyboard.press("Shift+ArrowRight");
  await expect(clock(page)).not.toHaveText("0.000 s");
  await expectHeadline(page, page.locator("playground-headline [aria-live]"), {
    kind: "election",
    servers: [expect.any(String)],
  });
  await page.keyboard.press(".");
  await page.keyboard.press(",");

  await server(page, "n1").focus();
  await page.keyboard.press("Enter");
  await expect(menuItem(page, /^Submit/)).toBeFocused();
  await page.keyboard.press("c");
  await page.keyboard.press("ArrowDown");
  await expect(menuItem(page, /^Cut n1 off/)).toBeFocused();
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  await expect(server(page, "n1")).toHaveAccessibleName(/down|crashed/);
  await expect(server(page, "n1")).toBeFocused();
  await page.keyboard.press("Space");
  await expect(menuItem(page, /^Restart/)).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(server(page, "n1")).toBeFocused();
});

test("every control can be reached with Tab", async ({ page }) => {
  await open(page);
  await stepUntilLeader(page);
  let missing = [/^n1 /, /^n3 /, /^client/, /Break it/, /Write x=/, /^Play$/, /Playhead/, /Share/, /Help/];
  for (let n = 0; n < 80 && missing.length > 0; n++) {
    await page.keyboard.press("Tab");
    const reached = await page.evaluate(() => {
      let element = document.activeElement;
      while (element?.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
      return element?.getAttribute("aria-label") ?? element?.textContent?.trim() ?? "";
    });
    missing = missing.filter((name) => !name.test(reached));
  }
  expect(missing).toEqual([]);
});

test("the skip link skips the header, and a question moves the focus to its answers", async ({ page }) => {
  const skip = async () => {
    await page.keyboard.press("Tab");
    await expect(page.getByRole("link", { name: "Skip to content" })).toBeFocused();
    await page.keyboard.press("Enter");
  };
  await page.goto("course.html");
  await skip();
  await expect(page.getByRole("main")).toBeFocused();

  await open(page, "#two-majorities-always-meet/2");
  await settled(page);
  await skip();
  await expect(storyButton(page)).toBeFocused();
  await page.keyboard.press("Enter");
  const answers = page.getByRole("group", { name: "Answers" });
  await playUntil(page, answers);
  await expect(answers).toBeFocused();
  await page.keyboard.press("Enter");
  await settled(page);
  await expect(answers, "Enter doesn't skip the question").toBeFocused();
  await page.keyboard.press("Tab");
  await expect(answers.getByRole("button").first()).toBeFocused();
});

test("the sandbox's second skip link leads to its tabs", async ({ page }) => {
  await open(page, "?play=free");
  await settled(page);
  for (const key of ["Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await expect(page.getByRole("region", { name: "About this run" })).toBeFocused();
});

test("a lesson's text follows the browser's font size", async ({ page }) => {
  await open(page, "#two-majorities-always-meet");
  await page.evaluate(() => document.documentElement.style.setProperty("font-size", "24px"));
  const text = page.locator("playground-story .text");
  expect(await text.evaluate((one) => Number.parseFloat(getComputedStyle(one).fontSize))).toBeGreaterThan(20);
  await expect(storyButton(page)).toBeInViewport({ ratio: 1 });
});

test("axe reports no violations in any view, in light or dark mode", async ({ page }) => {
  await open(page);
  await stepUntilLeader(page);
  expect(await violationsInBothThemes(page)).toEqual([]);
  const panel = page.locator("playground-panel");
  const tabs = ["Rules", "Network", "Invariants", "Inspect", "Messages"];
  const inDark = process.env.CAMPAIGN === "full" ? tabs : []; // the tabs share the page's colours
  for (const tab of tabs) {
    await openSandboxTab(page, tab);
    const found = inDark.includes(tab) ? violationsInBothThemes(page, panel) : violationsIn(panel);
    expect(await found, tab).toEqual([]);
  }
  await page.getByRole("switch", { name: "Deliver manually" }).check();
  await expect(page.getByRole("button", { name: /^Fire/ }).first()).toBeVisible();
  expect(await violations(page), "manual mode").toEqual([]);
  await server(page, "n1").click();
  await expect(menuItem(page, /^Crash/)).toBeVisible();
  expect(await violationsInBothThemes(page, page.getByRole("menu")), "menu").toEqual([]);
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Share" }).click();
  await expect(page.getByRole("dialog")).toBeVisible();
  expect(await violationsInBothThemes(page, page.getByRole("dialog")), "share").toEqual([]);
});

/** Returns the labels of the top bar's controls that overflow it. */
function clippedInTopBar(page) {
  return page.locator("header").evaluate((header) => {
    const parts = [...header.querySelectorAll("a, button")].filter((part) => part.offsetParent);
    const boxes = parts.map((part) => part.getBoundingClientRect());
    const bounds = header.getBoundingClientRect();
    return parts
      .filter((_, n) => boxes[n].right > bounds.right || boxes[n].bottom > bounds.bottom + 1)
      .map((part) => part.textContent);
  });
}

test("nothing is clipped, overlapping or off screen at any screen size", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page);
  await follow(page, "a-leader-in-the-minority-talks-to-itself");
  await expect(step(page)).toHaveText(/^Step 1 /);
  await stepUntilLeader(page);
  await page.evaluate(async () => {
    const app = document.querySelector("consensus-app");
    const [{ key }] = await app.run.do("rules");
    await app.player.move((cursor) => cursor.jump(["switchRule", [key, false]])); // this adds a label to the top bar
  });
  for (const [width, height] of [
    [360, 740],
    [390, 664],
    [640, 420],
    [1024, 700],
    [1440, 900],
  ]) {
    const size = `${width} × ${height}`;
    await page.setViewportSize({ width, height });
    await settled(page);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    expect(wide, size).toBeLessThanOrEqual(width);
    expect(await clippedInTopBar(page), size).toEqual([]);
    const parts = [
      "header",
      "main .picture",
      "playground-story",
      ...(height > 520 ? ["section.steps"] : []), // hidden on short screens
    ];
    const boxes = await Promise.all(
      parts.map(async (part) => ({ part, ...(await page.locator(part).boundingBox()) })),
    );
    for (const [n, a] of boxes.entries()) {
      const name = `${size}: ${a.part}`;
      expect(a.width, name).toBeGreaterThan(100);
      expect(a.x + a.width, name).toBeLessThanOrEqual(width + 1);
      expect(a.y + a.height, name).toBeLessThanOrEqual(height + 1);
      for (const b of boxes.slice(n + 1)) {
        const w = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
        const h = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
        expect(w > 1 && h > 1, `${name} and ${b.part}`).toBe(false);
      }
    }
  }
});

test("on a phone, the sequence diagram leaves a lesson's logs and answers uncovered", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, "#a-leader-makes-six-messy-logs-its-own/3");
  await chooseOption(page, "Sequence diagram");
  for (const name of [/^n1/, /^n7/]) await page.getByRole("row", { name }).click({ trial: true });
  await storyButton(page).click({ trial: true });
  expect(await violations(page)).toEqual([]);
});

test("choosing a server's point of view by key or from the menu dims the others", async ({ page }) => {
  const seen = page.locator("playground-stage .server:not(.unseen)");
  await open(page, SMALL_CLUSTER);
  await stepUntilLeader(page);
  await page.keyboard.press("2");
  await expect(seen).toHaveText([/n2/]);

  await openSandboxTab(page, "Diagram");
  await chooseOption(page, "See as…", "n1");
  await expect(seen).toHaveText([/n1/]);
  expect(await violations(page)).toEqual([]);
});

test("motion and colours follow the system settings, and the user can override the theme", async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: "dark", reducedMotion: "reduce" });
  await open(page);
  expect(await page.evaluate(() => document.querySelector("consensus-app").stage.view.still)).toBe(true);
  const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const dark = await background();
  await chooseInHeader(page, "Switch theme");
  expect(await background()).not.toBe(dark);
  await page.reload();
  await expect(playhead(page)).toBeVisible();
  expect(await background()).not.toBe(dark);
});

test("the pointer can move onto a glossary tooltip, and Escape closes it", async ({ page }) => {
  await open(page, "#the-consensus-problem/3");
  const tip = page.getByRole("tooltip");
  const term = page.locator("dfn").first();
  await term.hover();
  const { x, y, height } = await tip.boundingBox();
  await page.mouse.move(x + 20, y + height / 2, { steps: 30 });
  await expect(tip).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(tip).toBeHidden();
});

test("a dialog's opener is focused a second time, which is what Orca notices", async ({ page }) => {
  await open(page, "#two-majorities-always-meet");
  const help = page.locator("[data-press=help]");
  await help.press("Enter");
  await expect(page.getByRole("dialog")).toBeVisible();
  await help.evaluate((button) => {
    globalThis.focusCount = 0;
    button.addEventListener("focus", () => (globalThis.focusCount += 1));
  });

  await page.keyboard.press("Escape");
  await expect.poll(() => page.evaluate(() => globalThis.focusCount)).toBe(2);
  await expect(help).toBeFocused();
});

test("Help switches off the character shortcuts for good, and leaves the other keys", async ({ page }) => {
  await open(page, "#two-majorities-always-meet/3");
  await chooseInHeader(page, "Help");
  await page.getByRole("checkbox", { name: /as shortcuts/ }).uncheck();
  await page.keyboard.press("Escape");
  await settled(page);
  await page.reload();
  await settled(page);

  const before = await frameDigest(page);
  for (const key of "1p.,") await page.keyboard.press(key);
  expect(await frameDigest(page)).toBe(before);
  await expect(page.locator("consensus-app")).not.toHaveAttribute("projected");
  await page.keyboard.press("ArrowLeft");
  await expect(step(page)).toHaveText(/^Step 2 /);

  await openAtStart(page, SMALL_CLUSTER);
  const atStart = await frameDigest(page);
  for (const key of "sx") await page.keyboard.press(key);
  expect(await frameDigest(page)).toBe(atStart);
});
