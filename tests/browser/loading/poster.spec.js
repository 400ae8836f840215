// The front page shows a static poster until the engine has loaded, and then the live scene takes over in
// place.

import { expect } from "@playwright/test";
import { menuItem, open, server } from "../support/cluster.js";
import { playToStop } from "../support/playback.js";
import { freshTest } from "../support/reused-page.js";
import { countingServer } from "../support/static-server.js";

/** Serves the site, but holds back the second half of the engine until `site.release()`. */
const test = freshTest.extend({
  site: async ({ page }, use) => {
    const site = await countingServer(undefined, /^\/assets\//);
    site.held = /\.wasm$/;
    await use(site);
    await page.close();
    await site.close();
  },
});

const poster = (page) => page.locator(".poster");
const progress = (page) => page.getByRole("progressbar", { name: "Loading the engine" });

async function position(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  // A server's target is larger than its circle, so shapes are compared by their centres.
  const isShape = await locator.evaluate((element) => element instanceof SVGElement);
  return isShape ? [x + width / 2, y + height / 2] : [x, y];
}

for (const [width, height] of [
  [1440, 900],
  [1366, 650],
  [1024, 768],
  [390, 664],
])
  test(`at ${width} × ${height} nothing moves when the live scene takes over`, async ({ page, site }) => {
    await page.setViewportSize({ width, height });
    await page.goto(site.address, { waitUntil: "domcontentloaded" });
    await expect(progress(page)).toBeVisible();
    const app = page.locator("consensus-app");
    const parts = [
      ...["h1", "header > [data-press=share]", ".text b", ".text small", ".go", ".note a"].map((part) => [
        part,
        part,
      ]),
      ...["n1", "n2", "n3"].map((name) => [`[data-press=${name}]:visible`, `[data-target=${name}] .body`]),
    ];
    const before = [];
    for (const [inPoster] of parts) before.push(await position(poster(page).locator(inPoster)));
    site.release();
    await expect(poster(page)).toHaveCount(0);
    for (const [n, [, live]] of parts.entries()) {
      const [x, y] = await position(app.locator(live));
      expect.soft(Math.hypot(x - before[n][0], y - before[n][1]), live).toBeLessThan(2);
    }
  });

test("a click on the poster's button is acknowledged at once and carried out later", {
  tag: "@everyday",
}, async ({ page, site }) => {
  await page.goto(site.address, { waitUntil: "domcontentloaded" });
  const button = page.getByRole("button", { name: "Crash n1", exact: true });
  await button.click();
  await expect(button).toHaveAttribute("aria-busy", "true");
  await expect(progress(page)).toBeVisible();
  site.release();
  await expect(server(page, "n1")).toHaveAccessibleName(/down/);
  expect(site.served.filter(({ path }) => path.endsWith(".wasm"))).toHaveLength(1);
});

test("a click on one of the poster's servers opens its menu later", async ({ page, site }) => {
  await page.goto(site.address, { waitUntil: "domcontentloaded" });
  await poster(page).locator("[data-press=n2]:visible").click();
  await expect(progress(page)).toBeVisible();
  site.release();
  await expect(menuItem(page, /^Crash n2/)).toBeVisible();
});

test("a click on the poster's Share button opens the dialog later", async ({ page, site }) => {
  await page.goto(site.address, { waitUntil: "domcontentloaded" });
  await page.getByRole("button", { name: "Share" }).click();
  site.release();
  await expect(page.getByRole("dialog", { name: "Share", exact: true })).toBeVisible();
});

// This is the one test that lets animation frames drive the clock. The story ends at its pause, so it can't be missed.
test("the first story plays by itself", { tag: "@everyday" }, async ({ browser, baseURL }) => {
  const page = await browser.newPage({ baseURL });
  await page.goto("./");
  await page.waitForFunction(
    () => document.querySelector("consensus-app").player?.frame?.pause?.kind === "invite",
  );
  await page.close();
});

test("the first story leaves the address alone", async ({ page }) => {
  await open(page);
  await playToStop(page);
  expect(new URL(page.url()).hash).toBe("");
});

for (const address of ["#a-split-vote-elects-nobody", "embed.html#a-split-vote-elects-nobody"])
  test(`${address} shows the download's progress instead of the poster`, async ({ page, site }) => {
    await page.goto(`${site.address}${address}`, { waitUntil: "domcontentloaded" });
    await expect(poster(page)).toBeHidden();
    await expect.poll(() => progress(page).evaluate(({ position }) => position)).toBeCloseTo(0.5);
    await expect(progress(page)).toHaveAttribute("aria-valuetext", /^\d+ of \d+ kB$/);
    site.release();
    await expect(server(page, "n1")).toBeVisible();
    await expect(progress(page)).toHaveCount(0);
  });
