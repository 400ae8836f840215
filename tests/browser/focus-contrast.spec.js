// Checks that a focus indicator has a contrast of 3:1 in both themes (WCAG 1.4.11). It compares a control's pixels
// with and without the focus, because an indicator can be translucent, clipped or drawn over a similar colour.

import { PNG } from "pngjs";
import { menuItem, open, playAndPress, playToOffer, server, stepUntilLeader } from "./support/cluster.js";
import { settled } from "./support/playback.js";
import { expect, test } from "./support/playground.js";

const MIN_CONTRAST = 3;
/** How far an indicator may be from its control, in pixels. */
const MARGIN = 12;
/** An indicator needs this many contrasting pixels, so that a sliver of a clipped outline doesn't count. */
const MIN_PIXELS = 100;

const button = (page, name) => page.getByRole("button", { name }).first();

/** The usual outline, and the controls that draw their own indicator or could hide it. */
const SCREENS = {
  "the picture": async (page) => {
    await open(page);
    return [
      button(page, "Share"),
      button(page, /^Link between/),
      server(page, "n2"),
      button(page, /^client/),
    ];
  },
  "a menu's selected number": async (page) => {
    await open(page, "?play=free");
    await button(page, /\d+ servers$/).click();
    return [page.getByRole("menuitemradio", { name: "5", checked: true })];
  },
  "the toolbar's button for the leader": async (page) => {
    await page.setViewportSize({ width: 1366, height: 650 }); // a narrower toolbar leaves out the servers
    await open(page, "?play=free");
    await stepUntilLeader(page);
    return [page.locator("playground-toolbar .leader")];
  },
  "a partition's chosen side": async (page) => {
    await open(page, "?play=free");
    await button(page, "Other faults").click();
    await menuItem(page, "Choose sides…").click();
    await button(page, /^n1$/).click();
    return [button(page, /^n1$/)];
  },
  "the planner": async (page) => {
    await open(page, "#plan");
    return [page.getByText("All numbers and sources")];
  },
};

/** Returns the relative luminance of each pixel of a screenshot. */
function luminancesOf(screenshot) {
  const { data } = PNG.sync.read(screenshot);
  const linear = (value) => (value <= 10 ? value / 255 / 12.92 : ((value / 255 + 0.055) / 1.055) ** 2.4);
  return Array.from({ length: data.length / 4 }, (_, n) => {
    const [red, green, blue] = data.subarray(4 * n);
    return 0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue);
  });
}

/** Returns the contrast between a control's focused and unfocused looks, which `MIN_PIXELS` of its pixels reach. */
async function focusContrast(page, control) {
  await control.focus();
  await settled(page);
  const { x, y, width, height } = await control.boundingBox();
  const clip = { x: x - MARGIN, y: y - MARGIN, width: width + 2 * MARGIN, height: height + 2 * MARGIN };
  const focused = luminancesOf(await page.screenshot({ clip }));

  await control.blur();
  const unfocused = luminancesOf(await page.screenshot({ clip }));

  const ratios = focused.map((luminance, n) => (luminance + 0.05) / (unfocused[n] + 0.05));
  return ratios.map((ratio) => Math.max(ratio, 1 / ratio)).sort((a, b) => b - a)[MIN_PIXELS];
}

for (const [name, show] of Object.entries(SCREENS))
  test(`the focus stands out in ${name}, in both themes`, async ({ page }) => {
    const controls = await show(page);
    await page.keyboard.press("Shift"); // after a click, the browser doesn't show the focus

    for (const colorScheme of ["dark", "light"]) {
      await page.emulateMedia({ colorScheme });
      for (const control of controls) {
        const contrast = await focusContrast(page, control);
        expect.soft(contrast, `${control} in ${colorScheme}`).toBeGreaterThanOrEqual(MIN_CONTRAST);
      }
    }
  });

// Ink has too little contrast with red, so the indicator has to cover some of the background on both sides.
test("the focus is wider than the red outline that it replaces", async ({ page }) => {
  await open(page);
  for (const label of ["Crash n1", "Next", "Switch the rule off"]) await playAndPress(page, label);
  await playToOffer(page, "Start the course");
  await page.keyboard.press("Shift");

  for (const [control, outline] of [
    [".server.fault", ".halo"],
    [".client.wrong", ".box"],
  ]) {
    const shape = page.locator(`${control} ${outline}`);
    const width = () => shape.evaluate((one) => Number.parseFloat(getComputedStyle(one).strokeWidth));
    const unfocused = await width();
    await page.locator(control).focus();
    expect(await width(), control).toBeGreaterThanOrEqual(unfocused + 2);
  }
});
