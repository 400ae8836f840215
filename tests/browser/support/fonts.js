/**
 * Returns the families of the web fonts that a page has loaded.
 * @param {import("@playwright/test").Page} page
 */
export function loadedFonts(page) {
  return page.evaluate(() =>
    [...document.fonts].filter(({ status }) => status === "loaded").map(({ family }) => family),
  );
}
