// Reuses one page for all of a worker's tests, because opening a page takes longer than most tests do. State
// is cleared between tests, a permanently modified page is closed, and a failure starts a new worker. A
// second page stays open so that the playground's storage can be accessed without loading the app.

import { controlledContext } from "./playback.js";
import { test as base } from "./watch.js";

/** The default viewport. */
const SIZE = { width: 1280, height: 720 };
/** These methods affect every document the page loads later, so they would leak into the next test. */
const LASTING = ["addInitScript", "exposeFunction", "route"];

export const test = base.extend({
  kept: [
    async ({ browser }, use, { project }) => {
      const context = await controlledContext(browser, { baseURL: project.use.baseURL, viewport: SIZE });
      const storage = await context.newPage();
      await storage.goto("icon.svg");
      const kept = { context, storage, page: undefined };
      await use(kept);
      await kept.context.close();
    },
    { scope: "worker" },
  ],
  context: async ({ kept }, use) => {
    await use(kept.context);
    for (const page of kept.context.pages())
      if (page !== kept.page && page !== kept.storage) await page.close();
  },
  page: async ({ context, kept }, use) => {
    if (kept.page?.isClosed() !== false) kept.page = await context.newPage();
    await clear(kept); // even a closed page leaves data in the browser
    const { page } = kept;
    let isSpent = false;
    for (const method of LASTING)
      page[method] = (...args) => {
        isSpent = true;
        return Object.getPrototypeOf(page)[method].apply(page, args);
      };
    await use(page);
    await (isSpent ? page.close() : leave(kept));
  },
});

/**
 * Provides a fresh context, for tests of caching and storage. The browser is still shared, because it is slow
 * to start.
 */
export const freshTest = test.extend({
  context: async ({ browser, baseURL }, use) => {
    const context = await controlledContext(browser, { baseURL, viewport: SIZE });
    await use(context);
    await context.close();
  },
  page: async ({ context }, use) => use(await context.newPage()),
});

/**
 * Navigates away so that the playground saves its progress now, before storage is cleared for the next test.
 * Also moves the mouse away, because the next page would treat it as user activity.
 */
async function leave({ page, storage }) {
  if (page.isClosed()) return;

  // The tab's storage can only be cleared from our origin, and a running playground might write to it again.
  await page.goto(storage.url());
  await page.evaluate(() => sessionStorage.clear());

  await page.goto("about:blank");
  await page.mouse.move(0, 0);
  for (const event of ["dialog", "request", "response"]) page.removeAllListeners(event);
}

/** Resets a used page to its initial state. */
async function clear({ page, storage }) {
  await storage.evaluate(() => localStorage.clear());
  await page.context().clearPermissions();
  await page.emulateMedia({
    media: null,
    colorScheme: null,
    reducedMotion: null,
    forcedColors: null,
    contrast: null,
  });
  await page.setViewportSize(SIZE);
}

/** Marks the user as a returning visitor, so that all controls are shown. */
export function markAsReturningVisitor({ storage }) {
  return storage.evaluate(() => localStorage.setItem("consensus-playground.knows-the-page", "yes"));
}

/**
 * Adds event listeners and returns a function that removes them.
 * @param {import("@playwright/test").Page} page
 * @param {Record<string, (it: any) => void>} listeners
 */
export function listen(page, listeners) {
  for (const [event, listener] of Object.entries(listeners)) page.on(event, listener);
  return () => {
    for (const [event, listener] of Object.entries(listeners)) page.off(event, listener);
  };
}
