// Drives the page's clock and waits for it to settle. Playback never advances by itself in a test, so what is on
// screen only depends on what the test has done, however busy the machine is.

/**
 * Where to look for a run: a page, an iframe, or one of several figures.
 * @typedef {import("@playwright/test").Page | import("@playwright/test").FrameLocator | Locator} Scope
 * @typedef {import("@playwright/test").Locator} Locator
 */

/** The screen time between two looks at the page, in milliseconds. Every caption stays for longer than this. */
const STRIDE_MS = 1_000;
/** A longer stride for a state that can't be missed, because it lasts until the user acts. */
const LONG_STRIDE_MS = 5_000;
/** An upper bound on the screen time that `playUntil` lets pass, in milliseconds. */
const MAX_PLAY_MS = 180_000;
/** The seed of the quiz. */
const SEED = 1;

/**
 * Opens a browser context in which the test controls playback. See www/ui/test-controls.js.
 * @param {import("@playwright/test").Browser} browser
 * @param {import("@playwright/test").BrowserContextOptions} [options]
 */
export async function controlledContext(browser, options) {
  const context = await browser.newContext(options);
  await context.addInitScript((seed) => {
    globalThis.playgroundTestControls = { screenTime: 0, seed };
  }, SEED);
  return context;
}

/**
 * Returns the element that holds the run.
 * @param {Scope} scope
 */
export const runElement = (scope) =>
  scope.locator("consensus-app, playground-figure, program-cluster").first();

/**
 * Waits until imports, requests, searches, rendering and the address have all caught up.
 * @param {Scope} scope
 */
export const settled = (scope) => playFor(scope, 0);

/**
 * Lets some screen time pass, and waits until the page has settled.
 * @param {Scope} scope
 * @param {number} ms
 */
export function playFor(scope, ms) {
  return runElement(scope).evaluate(async (element, ms) => {
    await customElements.whenDefined(element.localName);
    if (ms > 0) await element.playFor(ms);
    await element.settled();
  }, ms);
}

/**
 * Lets screen time pass until an element is visible, or until a condition holds.
 * @param {Scope} scope
 * @param {Locator | (() => Promise<boolean>)} target
 * @param {string | RegExp} [text] what the element must contain
 */
export const playUntil = (scope, target, text) => playInStrides(STRIDE_MS, scope, target, text);

/** Like `playUntil`, but quicker, for a state that lasts until the user acts. */
export const playUntilLasting = (scope, target, text) => playInStrides(LONG_STRIDE_MS, scope, target, text);

async function playInStrides(strideMs, scope, target, text) {
  const isCondition = typeof target === "function";
  const isThere = isCondition ? target : () => shows(target, text);
  await settled(scope);
  for (let played = 0; played < MAX_PLAY_MS; played += strideMs) {
    if (await isThere()) return;
    await playFor(scope, strideMs);
  }
  const shown = isCondition ? "" : `. It shows: ${await target.allInnerTexts()}`;
  throw new Error(`${MAX_PLAY_MS / 1000} s of playback never led to ${target} ${text ?? ""}${shown}`);
}

/**
 * Lets screen time pass until playback stops by itself.
 * @param {Scope} scope
 */
export function playToStop(scope) {
  return playUntilLasting(scope, () => runElement(scope).evaluate(({ player }) => !player.isPlaying));
}

/**
 * @param {Locator} locator
 * @param {string | RegExp} [text]
 */
async function shows(locator, text) {
  if (!(text instanceof RegExp)) return locator.filter({ hasText: text }).first().isVisible();
  // `hasText` doesn't trim the text before it applies a pattern.
  const shown = await locator.allTextContents();
  return shown.some((one) => text.test(one.replace(/\s+/g, " ").trim()));
}
