// Tests that every kind of snippet starts on another site, and what it downloads. Firefox runs these tests too, and
// WebKit has its own in webkit/smoke.test.js.

import { pointerEffects, pointsInFigure, shrunkenFigure } from "../support/shrunken.js";
import { countingServer } from "../support/static-server.js";
import { expect, html, test } from "./article.js";
import { dialogFrame, embeddings, foreignScenario, hasFigureStarted, opaqueFrame } from "./snippets.js";

/** The most that ten of the dialog's iframes may download together, in gzipped bytes. */
const MAX_DOWNLOAD = 1_300_000;

/** Waits until a number of the page's documents show a running figure. */
async function expectFigures(page, count) {
  const started = () =>
    Promise.all(page.frames().map((frame) => frame.evaluate(hasFigureStarted).catch(() => false)));
  await expect.poll(async () => (await started()).filter(Boolean).length).toBe(count);
}

/** Opens an article full of iframes, and returns the files that the playground's server sent for them. */
async function downloadsOf(page, site, snippet, count) {
  const playground = await countingServer(undefined, /^\/assets\//);
  try {
    await page.setViewportSize({ width: 1400, height: 2400 }); // figures only load near the viewport
    await page.goto(site.put("/article", html(snippet(playground.address).repeat(count))));

    // Each iframe compiles its own engine, and polling them all meanwhile would race with that.
    for (const iframe of await page.locator("iframe").all()) {
      const figure = iframe.contentFrame().locator("consensus-playground:defined");
      await figure.evaluate((element) => element.ready());
    }

    await expectFigures(page, count);
    return playground.served;
  } finally {
    await playground.close();
  }
}

const engines = (served) => served.filter(({ path }) => path.endsWith(".wasm"));

for (const { name, snippet } of embeddings)
  test(`${name} starts on another site`, async ({ page, site, baseURL }) => {
    await page.goto(site.put("/article", html(snippet(baseURL))));
    await expectFigures(page, 1);
  });

test("pointing and dragging hit their targets in a picture that is scaled down", async ({
  page,
  site,
  baseURL,
}) => {
  await page.goto(site.put("/article", shrunkenFigure(baseURL)));
  const { scale, n2, stroke } = await page.evaluate(pointsInFigure);
  expect(scale).toBeLessThan(0.9);

  await page.mouse.move(n2.x, n2.y);
  await expect.poll(() => page.evaluate(pointerEffects)).toMatchObject({ pointedAt: "n2" });

  await page.mouse.move(stroke[0].x, stroke[0].y);
  await page.mouse.down();
  await page.mouse.move(stroke[1].x, stroke[1].y);
  await page.mouse.up();
  await expect.poll(() => page.evaluate(pointerEffects)).toMatchObject({ cuts: "n1-n2,n2-n1" });
});

test("ten of the dialog's iframes share one download", async ({ page, site }) => {
  const served = await downloadsOf(page, site, dialogFrame, 10);
  const bytes = served.reduce((sum, { zipped }) => sum + zipped, 0);
  console.log(`Ten iframes download ${Math.round(bytes / 1000)} kB in ${served.length} responses.`);

  expect(engines(served)).toHaveLength(1);
  expect(bytes).toBeLessThan(MAX_DOWNLOAD);
});

test("an iframe with an opaque origin downloads the engine once", async ({ page, site }) => {
  expect(engines(await downloadsOf(page, site, opaqueFrame, 1))).toHaveLength(1);
});

test("an iframe doesn't load a scenario from another site", async ({ page, site, baseURL, watch }) => {
  watch.expectError(/Content Security Policy|violates the following directive/);
  const { frame, requests } = foreignScenario(site, baseURL);
  await page.goto(site.put("/article", html(frame)));

  await expect(page.frameLocator("iframe").getByRole("note")).toContainText("foreign.scenario");
  expect(requests).toEqual([]);
});
