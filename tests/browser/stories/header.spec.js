// Tests the header that every page shares, and the landing pages that it leads to.

import { violationsInBothThemes } from "../support/axe.js";
import { bar, breadcrumb, chooseInHeader, open, servers } from "../support/cluster.js";
import { playUntil, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

const sections = (page) => page.getByRole("navigation", { name: "Sections" });
const current = (page) => sections(page).locator("[aria-current]");

async function openShare(page) {
  await page.getByRole("button", { name: "Share" }).click();
  return page.getByRole("dialog");
}

for (const [section, name, text] of [
  ["Learn", /^six rules/, "Which rule would you switch off?"],
  ["Learn", /^ZAB$/, "x=1"],
  ["Play", /^Build Paxos/, "Round 1 of"],
  ["Play", /^Spot the rule/, "Spot the rule"],
  ["Your cluster", /^Plan a cluster How/, "leader crashes"],
  ["Your cluster", /^Analyse logs/, "have a leader?"],
  ["Your cluster", /^Check a history/, "Drop a history"],
])
  test(`${name} is two clicks away under ${section}, which stays marked`, async ({ page }) => {
    await page.goto("./play.html");
    await chooseInHeader(page, section);
    await expect(current(page)).toHaveText(section);
    await page.getByRole("main").getByRole("link", { name }).click();
    await playUntil(page, bar(page), text);
    await expect(current(page)).toHaveText(section);
  });

test("the static pages and the live page have the same header at every width", async ({ page }) => {
  const layouts = async () => {
    const all = [];
    for (const width of [1440, 960, 390]) {
      await page.setViewportSize({ width, height: 664 });
      const parts = await page.locator("header.site :is(a, button):visible").all();
      for (const part of parts) {
        const { x, y } = await part.boundingBox();
        all.push(`${width}: ${await part.ariaSnapshot()} at ${Math.round(x)}, ${Math.round(y)}`);
      }
      const wide = await page.evaluate(() => document.documentElement.scrollWidth);
      expect(wide).toBeLessThanOrEqual(width);
    }
    return all;
  };
  await page.goto("./cluster.html");
  const expected = await layouts();
  await page.goto("./?play=history");
  await playUntil(page, bar(page), "Drop a history");
  await settled(page);
  expect(await layouts()).toEqual(expected);
});

test("a lesson's header fits on either side of its breakpoints", async ({ page }) => {
  await open(page, "#a-majority-is-not-enough-for-an-entry-of-an-older-term");
  for (const width of [1340, 1300, 1200, 1100, 1024, 960, 959, 600]) {
    await page.setViewportSize({ width, height: 664 });
    await expect(page.getByRole("button", { name: "Share" }), `${width}`).toBeInViewport({ ratio: 1 });
    expect((await breadcrumb(page).boundingBox()).width, `${width}`).toBeGreaterThan(120);
  }

  // The chapter is whole or left out.
  await page.setViewportSize({ width: 1440, height: 900 });
  await expect(breadcrumb(page).getByRole("link")).toBeHidden();
  await page.setViewportSize({ width: 1700, height: 900 });
  await expect(breadcrumb(page).getByRole("link")).toBeVisible();
});

test("a phone names a lesson above its picture", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, "#a-split-vote-elects-nobody/3");
  await expect(breadcrumb(page).getByRole("heading")).toHaveText("A split vote elects nobody");
  const [name, picture] = await Promise.all(
    [breadcrumb(page), page.getByRole("main")].map((one) => one.boundingBox()),
  );
  expect(name.y + name.height).toBeLessThanOrEqual(picture.y);
});

test("the sandbox's header fits on either side of its breakpoints", async ({ page }) => {
  await open(page, "?sandbox#rules/multi-paxos/promise-higher-only");
  for (const width of [1400, 1340, 1339, 1240, 1239, 1200, 1100, 1099, 960, 959]) {
    await page.setViewportSize({ width, height: 664 });
    await settled(page);
    await expect(page.getByRole("button", { name: "Share" }), `${width}`).toBeInViewport({ ratio: 1 });
  }
});

test("Write your own is in the header, and its Share dialog embeds the program", async ({ page }) => {
  await page.goto("./play.html");
  await chooseInHeader(page, "Write your own");
  await expect(current(page)).toHaveText("Write your own");
  await settled(page);
  await (await openShare(page)).getByRole("button", { name: "Embed…" }).click();
  await page.getByText("Snippets that only work on this computer").click();
  await expect(page.getByRole("textbox", { name: /iframe/ })).toHaveValue(
    /embed\.html\?show=[a-z+]+#program1=/,
  );
  await expect(page.getByRole("textbox", { name: /element/ })).toHaveValue(/write\.html#program1=/);
});

test("Help, the theme and Share work on the landing pages, without the engine", async ({ page }) => {
  const asked = [];
  page.on("request", (request) => asked.push(request.url()));
  for (const name of ["cluster", "play"]) {
    await page.goto(`./${name}.html`);
    expect(await violationsInBothThemes(page), name).toEqual([]);
  }
  await page.reload(); // so that the page has caught up with the colour scheme
  const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const before = await background();
  await chooseInHeader(page, "Switch theme");
  expect(await background()).not.toBe(before);
  await chooseInHeader(page, "Help");
  await expect(page.getByRole("dialog", { name: "Help" })).toContainText("Keyboard shortcuts");
  await page.keyboard.press("Escape");
  const share = await openShare(page);
  await expect(share.getByRole("textbox")).toHaveValue(/play\.html$/);
  await share.getByRole("button", { name: /^Embed/ }).click();
  await expect(page.getByRole("textbox", { name: /Paste this/ })).toHaveValue(/link="#[a-z]/);
  expect(asked.filter((url) => url.endsWith(".wasm"))).toEqual([]);
});

test("a view without a run shares its own address", async ({ page }) => {
  for (const [route, address] of [
    ["plan", /#plan\//],
    ["logs", /\?play=logs$/],
  ]) {
    await page.goto(`./?play=${route}`);
    await settled(page);
    await expect(current(page)).toHaveText("Your cluster");
    await expect(page).toHaveURL(route === "plan" ? address : /./);
    await expect((await openShare(page)).getByRole("textbox")).toHaveValue(address);
  }
});

test("a puzzle's breadcrumb leads to Play, and the puzzles' old address still lists them", async ({
  page,
}) => {
  await open(page, "#make-n3-lead");
  await expect(current(page)).toHaveText("Play");
  await breadcrumb(page).getByRole("link").click();
  await expect(page).toHaveURL(/play\.html#puzzles$/);
  await page.goto("./course.html#puzzles");
  await expect(page.locator('[data-lesson="make-n3-lead"]')).toBeInViewport();
});

test("on a phone, the menu opens the sandbox and the header names it", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto("./?play=history");
  await playUntil(page, bar(page), "Drop a history");
  await chooseInHeader(page, "Sandbox");
  await expect(servers(page).first()).toBeVisible();
  await expect(page.getByRole("heading", { level: 1 })).toHaveAccessibleName("Sandbox");
  await expect(page.getByRole("navigation", { name: "Menu" })).toBeHidden();
});

test("the second half of a double click doesn't close the dialog that the first half opened", async ({
  page,
}) => {
  await page.goto("course.html");
  await page.getByRole("button", { name: "Help" }).click();
  const dialog = page.getByRole("dialog");
  await expect(dialog).toBeVisible();

  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await expect(dialog).toBeVisible();

  await page.mouse.down();
  await page.mouse.up();
  await expect(dialog).toHaveCount(0);
});
