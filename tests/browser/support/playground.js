// The base fixture for browser tests. It fails a test if the page logs an error, throws, violates its
// security policy (which Chromium logs as an error) or makes a request to another origin.

import { expect } from "@playwright/test";
import { test as base, knowThePage, listen } from "./kept-page.js";

export { expect };

/** Matches the WebAssembly files of all engines but the main one. */
const OTHER_ENGINE = /\/(?!engine_)\w+_bg\b[^/]*\.wasm$/;

/** Firefox reports this (NS_BINDING_ABORTED) if a page navigates away while its font is still downloading. */
const CANCELLED_FONT = /^download failed \(font-family.*status=2152398850/;

/** @typedef {{ expectError: (pattern: RegExp) => void }} Watch */

export const test = base.extend({
  /** Tests run as a returning visitor by default. */
  isFirstVisit: [false, { option: true }],
  /** Allows cross-origin requests, for tests of third-party pages. */
  asksOthers: [false, { option: true }],
  page: async ({ page, kept, isFirstVisit }, use) => {
    if (!isFirstVisit) await knowThePage(kept);
    await use(page);
  },
  /**
   * Runs automatically. A test that causes an error on purpose declares it with `watch.expectError(pattern)`.
   */
  watch: [
    async ({ page, baseURL, asksOthers }, use, { errors, tags }) => {
      const { seen, stop } = watchPage(
        page,
        asksOthers ? null : new URL(baseURL).origin,
        tags.includes("@everyday"),
      );
      const expected = [];
      await use({ expectError: (pattern) => expected.push(pattern) });
      stop();
      // The page catches and displays most errors, so its alerts are often the only clue to why a test timed
      // out.
      if (errors.length > 0 && !page.isClosed())
        seen.push(...(await page.getByRole("alert").allTextContents()));
      const problems = seen.filter((text) => !expected.some((pattern) => pattern.test(text)));
      expect(problems, "the page has no errors or cross-origin requests").toEqual([]);
    },
    { auto: true },
  ],
});

/**
 * @param {import("@playwright/test").Page} page
 * @param {string | null} origin the only allowed origin, or null to allow any
 * @param {boolean} isEveryday true if `npm test` runs the test, and so only builds the main engine for it
 */
function watchPage(page, origin, isEveryday) {
  const seen = [];
  const stop = listen(page, {
    console: (message) => message.type() === "error" && seen.push(`console: ${message.text()}`),
    pageerror: (error) => CANCELLED_FONT.test(error.message) || seen.push(`thrown: ${error.message}`),
    request: (request) => {
      const url = request.url();
      if (isForeign(url, origin)) seen.push(`cross-origin request: ${url}`);
      if (isEveryday && OTHER_ENGINE.test(url)) seen.push(`an everyday test can't use ${url}`);
    },
  });
  return { seen, stop };
}

function isForeign(address, origin) {
  const url = new URL(address);
  return origin !== null && !["data:", "blob:"].includes(url.protocol) && url.origin !== origin;
}
