// Tests each recipe in docs/recipes.md with the real tool. Installing the tools is slow, so this only runs in
// `npm run verify:full`.

import { expect, servers, storyButton, test } from "../figures/article.js";
import { serve } from "./files.js";
import { build, TOOLS } from "./tools.js";

/** Checks that the figure shows the author's run and fits the width of the viewport. */
async function expectFigure(page) {
  await expect(servers(page)).toHaveCount(4);
  await expect(storyButton(page)).toBeVisible();
  const isInView = () =>
    page.evaluate(() => {
      const { right, left } = document.querySelector("consensus-playground").getBoundingClientRect();
      return left >= 0 && right <= document.documentElement.clientWidth;
    });
  await expect.poll(isInView).toBe(true); // the tool's own menus may still be sliding out of the way
}

if (process.env.CAMPAIGN === "full")
  for (const [name, { from, to, framed }] of Object.entries(TOOLS))
    test(`the recipes for ${name} work on desktop and on a phone`, async ({ page, site, baseURL, watch }) => {
      test.setTimeout(600_000);
      watch.expectError(/404|ERR_NAME_NOT_RESOLVED/); // failed requests from the tools' own pages
      serve(site, await build(name, baseURL, site.origin));
      await page.goto(`${site.origin}/${to}`);
      await expectFigure(page);
      if (from) {
        await page.goto(`${site.origin}/${from}`);
        await page.getByRole("link", { name: "To the figure" }).first().click();
        await expectFigure(page);
      }
      await page.setViewportSize({ width: 390, height: 664 });
      await page.reload();
      await expectFigure(page);
      await page.goto(`${site.origin}/${framed}`);
      const frame = page.locator("iframe");
      await expect(servers(frame.contentFrame())).toHaveCount(4);
      expect((await frame.boundingBox()).width, "the frame is no wider than the phone").toBeLessThanOrEqual(
        390,
      );
    });
