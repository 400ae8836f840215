// The root of every browser test's fixtures. An uncaught error or an unhandled rejection fails the test, in whichever
// context, page, frame or worker it happens.

import { test as base, expect } from "@playwright/test";

/** Firefox reports this (NS_BINDING_ABORTED) if a page navigates away while its font is still downloading. */
const CANCELLED_FONT = /download failed \(font-family.*status=2152398850/;

export const test = base.extend({
  /** A test that causes an error on purpose declares it with `watch.expectError(pattern)`. */
  watch: [
    async ({ browser }, use) => {
      const seen = [];
      const expected = [CANCELLED_FONT];
      const onError = (thrown) => seen.push(`thrown: ${thrown.error().message}`);
      const onContext = (context) => context.on("weberror", onError);
      browser.contexts().forEach(onContext);
      browser.on("context", onContext);

      await use({ report: (text) => seen.push(text), expectError: (pattern) => expected.push(pattern) });

      browser.off("context", onContext);
      for (const context of browser.contexts()) context.off("weberror", onError);
      const problems = seen.filter((text) => !expected.some((pattern) => pattern.test(text)));
      expect(problems, "the pages have no errors").toEqual([]);
    },
    { auto: true },
  ],
});
