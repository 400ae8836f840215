// The lanes are only repainted when they change. This test checks that they never go stale.

import { chooseOption, halt, lead, openFree, play } from "../support/cluster.js";
import { playFor, settled } from "../support/playback.js";
import { expect, test } from "../support/playground.js";

/**
 * Checks that the lanes on screen match a fresh repaint.
 * @param {import("@playwright/test").Page} page
 * @param {string} when
 */
async function expectCurrent(page, when) {
  await settled(page);
  const [shown, repainted, empty] = await page.evaluate(() => {
    const rows = document.querySelector("consensus-app").renderRoot.querySelector("playground-rows");
    const canvas = rows.renderRoot.querySelector("canvas");
    const shown = canvas.toDataURL();
    rows.redraw();
    const { width, height } = canvas;
    return [
      shown,
      canvas.toDataURL(),
      Object.assign(document.createElement("canvas"), { width, height }).toDataURL(),
    ];
  });
  expect(shown === empty, `${when}: nothing is painted`).toBe(false);
  expect(shown === repainted, `${when}: the lanes are up to date`).toBe(true);
}

test("the lanes stay up to date after every kind of change", async ({ page }) => {
  await openFree(page);
  await lead(page);
  await chooseOption(page, "Message diagram");
  await play(page);
  await playFor(page, 1_000);
  await halt(page);
  await expectCurrent(page, "after a while");
  await page.keyboard.press("2");
  await expectCurrent(page, "from a server's point of view");
  await page.emulateMedia({ colorScheme: "dark" });
  await expectCurrent(page, "in dark mode");
  await page.locator("playground-rows .lanes").hover({ position: { x: 160, y: 60 } });
  await expectCurrent(page, "under the pointer");
  await chooseOption(page, "Zoom in");
  await expectCurrent(page, "zoomed in");
  await chooseOption(page, "Count in events");
  await expectCurrent(page, "in steps");
  await page.setViewportSize({ width: 390, height: 800 });
  await expectCurrent(page, "on a phone");
  await page.keyboard.press(",");
  await expectCurrent(page, "an event earlier");
});
