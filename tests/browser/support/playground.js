// The usual fixture for browser tests. It also fails a test if the page logs an error, violates its security policy
// (which Chromium logs as an error) or makes a request to another origin.

import { expect } from "@playwright/test";
import { test as base, listen, markAsReturningVisitor } from "./reused-page.js";

export { expect };

/** Matches the WebAssembly files of all engines but the main one. */
const OTHER_ENGINE = /\/(?!engine_)\w+_bg\b[^/]*\.wasm$/;

export const test = base.extend({
  /** Tests run as a returning visitor by default. */
  isFirstVisit: [false, { option: true }],
  /** Allows cross-origin requests, for tests of third-party pages. */
  asksOthers: [false, { option: true }],
  page: async ({ page, kept, isFirstVisit }, use) => {
    if (!isFirstVisit) await markAsReturningVisitor(kept);
    await use(page);
  },
  watchPage: [
    async ({ page, baseURL, asksOthers, watch: { report } }, use, { errors, tags }) => {
      const stop = listen(page, {
        console: (message) => message.type() === "error" && report(`console: ${message.text()}`),
        request: (request) => {
          const url = request.url();
          if (!asksOthers && isForeign(url, baseURL)) report(`cross-origin request: ${url}`);
          // `npm test` only builds the main engine.
          if (tags.includes("@everyday") && OTHER_ENGINE.test(url))
            report(`an everyday test can't use ${url}`);
        },
      });
      await use();
      stop();

      // The page catches and displays most errors, so its alerts are often the only clue to why a test timed
      // out.
      if (errors.length > 0 && !page.isClosed())
        (await page.getByRole("alert").allTextContents()).forEach(report);
    },
    { auto: true },
  ],
});

function isForeign(address, baseURL) {
  const url = new URL(address);
  return !["data:", "blob:"].includes(url.protocol) && url.origin !== new URL(baseURL).origin;
}
