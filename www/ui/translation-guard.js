// Keeps rendering correct when the browser translates the page. Translators replace text nodes with <font>
// elements, but Lit keeps updating the original nodes, so stale text would appear next to new text. To avoid
// this, the original nodes are put back during rendering, and those that didn't change get their translations
// again afterwards.

export class TranslationGuard {
  /** @param {ShadowRoot} root */
  constructor(root) {
    /**
     * The translations, keyed by the text nodes they replaced.
     * @type {Map<ChildNode, Element>}
     */
    this.translations = new Map();
    this.observer = new MutationObserver((records) => this.note(records));
    this.observer.observe(root, { childList: true, subtree: true });
  }

  /** @param {MutationRecord[]} records */
  note(records) {
    for (const { addedNodes, removedNodes, previousSibling, nextSibling } of records)
      for (const text of removedNodes) {
        const font = [...addedNodes, previousSibling, nextSibling].find((node) => node?.nodeName === "FONT");
        if (font && text instanceof Text) this.translations.set(text, /** @type {Element} */ (font));
      }
  }

  /** @param {() => void} draw */
  during(draw) {
    this.note(this.observer.takeRecords());
    for (const [text, font] of this.translations) if (font.isConnected) font.replaceWith(text);
    const replaced = Array.from(this.translations, ([text, font]) => ({
      text,
      font,
      paragraph: paragraphText(text),
    }));

    draw();
    this.translations.clear();

    const unchanged = replaced.filter(
      ({ text, paragraph }) => text.isConnected && paragraphText(text) === paragraph,
    );
    for (const { text, font } of unchanged) {
      if (text.parentNode instanceof SVGElement) continue; // <font> isn't rendered inside SVG
      text.replaceWith(font);
      this.translations.set(text, font);
    }

    this.observer.takeRecords(); // discard the mutations caused by this render
  }
}

/**
 * Returns the text of a node's paragraph. If any of it changes, the whole paragraph needs a new translation.
 * @param {ChildNode} text
 */
function paragraphText(text) {
  return (text.parentElement?.closest("p") ?? text).textContent;
}
