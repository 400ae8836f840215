// The site brings its own typeface, which neither holds up a page nor moves it.

import { expect } from "@playwright/test";
import { html, script } from "../figures/article.js";
import { startThirdPartySite } from "../figures/third-party-site.js";
import { servers } from "../support/cluster.js";
import { loadedFonts } from "../support/fonts.js";
import { freshTest } from "../support/reused-page.js";
import { countingServer } from "../support/static-server.js";

const FONT = /\.woff2$/;
/** A tenth of the cumulative layout shift that still counts as good in the Core Web Vitals. */
const MAX_SHIFT = 0.01;

const test = freshTest.extend({
  site: async ({ page }, use) => {
    const site = await countingServer(undefined, /^\/assets\//);
    await use(site);
    await page.close();
    await site.close();
  },
});

const fontsServed = (site) => site.served.filter(({ path }) => FONT.test(path));

test("every page uses Inter, which is downloaded once", async ({ page, site }) => {
  for (const name of ["index", "course", "play", "cluster", "write", "embed"]) {
    await page.goto(`${site.address}${name}.html`);
    await expect.poll(() => loadedFonts(page), name).toContain("Inter");
  }
  expect(fontsServed(site)).toHaveLength(1);
});

test("the subset has the page's symbols and weights, and tabular figures", async ({ page, site }) => {
  await page.goto(`${site.address}cluster.html`);
  const widthsOf = (samples) =>
    page.evaluate(async (samples) => {
      await document.fonts.ready;
      return samples.map(([text, style]) => {
        const sample = document.body.appendChild(document.createElement("span"));
        Object.assign(sample, { textContent: text }).style.cssText = `position: absolute; ${style}`;
        return sample.getBoundingClientRect().width;
      });
    }, samples);

  // A missing character would take its width from the next family.
  const symbols = [..."§→←“”’…–—·−✓✗×≥≤≠›é"];
  const [overSerif, overMonospace] = ["serif", "monospace"].map((next) =>
    symbols.map((one) => [one, `font: 100px Inter, ${next}`]),
  );
  expect(await widthsOf(overSerif)).toEqual(await widthsOf(overMonospace));

  const weights = [400, 500, 600, 650, 700].map((weight) => ["majority", `font: ${weight} 200px Inter`]);
  expect(new Set(await widthsOf(weights)).size).toBe(weights.length);

  const [ones, noughts] = await widthsOf(
    ["111", "000"].map((digits) => [digits, "font-variant-numeric: tabular-nums"]),
  );
  expect(ones).toBe(noughts);
});

for (const name of ["index", "course"])
  test(`${name}.html is painted before the font arrives, and stays in place when it does`, async ({
    page,
    site,
  }) => {
    site.held = FONT;
    await page.route(/\.wasm$/, () => {}); // the poster stays for as long as the engine is on its way
    await page.goto(`${site.address}${name}.html`, { waitUntil: "domcontentloaded" });
    await page.waitForFunction(() => performance.getEntriesByName("first-contentful-paint").length > 0);
    await expect.poll(() => fontsServed(site)).toHaveLength(1);

    const watcher = await page.evaluateHandle(() => {
      const shifts = [];
      const observer = new PerformanceObserver((list) => shifts.push(...list.getEntries()));
      observer.observe({ type: "layout-shift" });
      return () => [...shifts, ...observer.takeRecords()].reduce((sum, { value }) => sum + value, 0);
    });
    site.release();
    const shift = await watcher.evaluate(async (total) => {
      await document.fonts.ready;
      for (const _ of "12") await new Promise(requestAnimationFrame);
      return total();
    });

    expect(await loadedFonts(page)).toContain("Inter");
    expect(shift).toBeLessThan(MAX_SHIFT);
  });

test("the element doesn't load the font into another site's page", async ({ page, site }) => {
  const blog = await startThirdPartySite();
  await page.goto(
    blog.put("/article", html("<consensus-playground></consensus-playground>", script(site.address))),
  );
  await expect(servers(page)).toHaveCount(3);
  await blog.close();

  expect(fontsServed(site)).toEqual([]);
  expect(await loadedFonts(page)).not.toContain("Inter");
});
