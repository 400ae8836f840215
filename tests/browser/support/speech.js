// Records what a page's live regions would make a screen reader say.

/**
 * Returns a function that gives the announcements made since it was last called. Call this before opening the page.
 * @param {import("@playwright/test").Page} page
 */
export async function listenTo(page) {
  await page.addInitScript(recordAnnouncements);
  return () => page.evaluate(() => globalThis.announcements.splice(0));
}

/** Runs in the page. */
function recordAnnouncements() {
  const LIVE = "[aria-live=polite], [role=status], [role=alert], output";
  const texts = new WeakMap();
  globalThis.announcements = [];

  const watch = (root) => {
    const look = () => {
      for (const region of root.querySelectorAll(LIVE)) {
        const text = region.textContent.replace(/\s+/g, " ").trim();
        const isNew = text && text !== texts.get(region);
        if (isNew && region.checkVisibility({ visibilityProperty: true }))
          globalThis.announcements.push(text);
        texts.set(region, text);
      }
    };
    new MutationObserver(look).observe(root, { childList: true, characterData: true, subtree: true });
    return root;
  };

  const { attachShadow } = Element.prototype;
  Element.prototype.attachShadow = function (options) {
    return watch(attachShadow.call(this, options));
  };
  watch(document);
}
