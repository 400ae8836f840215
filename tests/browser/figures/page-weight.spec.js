// Tests what a figure costs its host page, both before it scrolls into view and while it loads.

import { countingServer } from "../support/static-server.js";
import { expect, html, read, script, servers, test, three } from "./article.js";

/** The markup that docs/embed.md recommends. */
const figure = `<consensus-playground text="${three}" height="480" style="display: block; min-height: 480px"></consensus-playground>`;

test("a figure loads neither its player nor the engine until it is near the viewport", async ({
  page,
  site,
  baseURL,
}) => {
  const loaded = [];
  page.on("response", (response) => response.url().startsWith(baseURL) && loaded.push(response));
  const below = `<div style="height: 3000px"></div>${figure}`;
  await page.goto(site.put("/article", html(below, script(baseURL))), { waitUntil: "networkidle" });
  const heavy = () =>
    loaded.map((response) => response.url()).filter((url) => /figure|worker|\.wasm$/.test(url));
  expect(loaded.length).toBeGreaterThan(0);
  expect(heavy()).toEqual([]);
  await page.locator("consensus-playground").scrollIntoViewIfNeeded();
  await expect(servers(page)).toHaveCount(3);
  expect(heavy()).not.toEqual([]);
});

test("a figure requests its engine after two round trips, and makes at most 20 requests", async ({
  page,
  site,
}) => {
  const player = await countingServer(undefined, /./);
  const requested = () => new Set(player.served.map(({ path }) => path));

  // The second round trip fetches everything that defines the element, so no file may import a further one.
  const importsOf = (file) =>
    [...read(`www/dist/${file}`).matchAll(/(?:from|import)"\.\/(?:assets\/)?([^"]+)"/g)].map(
      ([, name]) => name,
    );
  const second = importsOf("embed.js");
  expect(second).toEqual(expect.arrayContaining(second.flatMap((name) => importsOf(`assets/${name}`))));

  player.held = /\/figure-(?!parts)/;
  await page.goto(
    site.put("/article", html("<consensus-playground></consensus-playground>", script(player.address))),
  );
  await expect
    .poll(() => [...requested()].filter((path) => /\/figure-(?!parts)|\.wasm$/.test(path)))
    .toHaveLength(2);

  player.release();
  await expect(servers(page)).toHaveCount(3);
  await page.locator("playground-figure").evaluate((figure) => figure.settled());
  expect(requested().size).toBeLessThanOrEqual(20);
  await player.close();
});

test("the player that an author copies has at most 100 files", () => {
  const { files, forPrograms } = JSON.parse(read("www/dist/player-files.json"));
  expect(files.length + forPrograms.length).toBeLessThanOrEqual(100);
});

/** Sums the page's layout shifts. Must be injected before the page's scripts run. */
function watchShifts() {
  globalThis.shifted = 0;
  new PerformanceObserver((list) => {
    for (const { value } of list.getEntries()) globalThis.shifted += value;
  }).observe({ type: "layout-shift", buffered: true });
}

for (const width of [1280, 390])
  test(`loading figures causes no layout shift on a ${width}-pixel page`, async ({ page, site, baseURL }) => {
    await page.addInitScript(watchShifts);
    await page.setViewportSize({ width, height: 664 });
    const article = `${figure}<p>The article goes on.</p>`.repeat(2);
    const late = `<script type="module">addEventListener("load", () => requestAnimationFrame(() => requestAnimationFrame(() => import("${baseURL}embed.js"))));</script>`;
    await page.goto(site.put("/article", html(article, late)));
    await expect(servers(page)).toHaveCount(6);
    expect(await page.evaluate(() => globalThis.shifted)).toBe(0);
  });
