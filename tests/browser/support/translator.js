// Imitates a browser's translator. Its language is English in Cyrillic letters, and 40% longer.

/**
 * Translates the page once, and then behaves as Chrome does: it only watches the body, never returns to a node that it
 * has handled, and counts an element as handled once it has translated its label or title. Runs in the page.
 * `method` says how a translation is inserted: in a `font` as Chrome does, `in place` as Firefox does, or by
 * `rebuilding` the paragraph without its comments, as Safari does.
 */
export function startTranslator(method = "font") {
  const cyrillic = (word) =>
    Array.from(word, (c) => "абсдефгнижкцмпорчястувшхыз"[parseInt(c, 36) - 10]).join("");
  const longer = (word) => word + word.slice(0, Math.round(0.4 * word.length));
  const translated = (text) => text.replace(/\b[a-z]+\b(?!=)/gi, (word) => longer(cyrillic(word)));

  const handled = new WeakSet();
  const replies = [];
  const translator = { translated, requests: [], isHeld: false };
  globalThis.translator = translator;

  const insert = (node, text) => {
    const result =
      method === "font" ? document.createElement("font") : method === "in place" ? node : new Text();
    result.textContent = text;
    handled.add(result);

    if (method === "rebuilding" && node.parentElement?.children.length === 0)
      node.parentElement.replaceChildren(result);
    else if (result !== node) node.replaceWith(result);
  };

  const visit = (node) => {
    if (handled.has(node) || node.matches?.("style, script, textarea, [translate=no]")) return;
    if (node instanceof Text && /[a-z]/i.test(node.data)) {
      const { data } = node;
      handled.add(node);
      translator.requests.push(data.trim());
      replies.push(() => insert(node, translated(data)));
    }

    if (node.matches?.("[aria-label], [title]")) handled.add(node);
    for (const child of [...node.childNodes, ...(node.shadowRoot?.childNodes ?? [])]) visit(child);
  };

  const changes = { childList: true, attributes: true, characterData: true, subtree: true };
  new MutationObserver(() => visit(document.body)).observe(document.body, changes);
  setInterval(() => {
    for (const reply of translator.isHeld ? [] : replies.splice(0)) reply();
  }, 20);

  visit(document.body);
  if (method !== "rebuilding") document.documentElement.lang = "ru";
  if (method === "font") document.documentElement.classList.add("translated-ltr");
}

/** Returns the English that is shown outside the pictures, apart from names and code. Runs in the page. */
export function englishOnScreen() {
  const textsIn = (node) => {
    // A stand-in opts out of translation too, but only because it gets its translation from elsewhere.
    if (node.matches?.('style, script, textarea, svg, [translate=no]:not([style*="unset"])')) return [];
    if (node instanceof Text)
      return node.parentElement?.checkVisibility() === false ? [] : [node.data.trim()];
    return [...node.childNodes, ...(node.shadowRoot?.childNodes ?? [])].flatMap(textsIn);
  };
  return textsIn(document.body).filter((text) => /[a-z]{3}/i.test(text));
}

/** Returns the labels of the controls that are off screen or covered, or whose text spills out of them. Runs in the page. */
export function crowdedControls(controls) {
  const isCrowded = (control) => {
    const { left, right, top, bottom } = control.getBoundingClientRect();
    const spills =
      control.scrollWidth > control.clientWidth + 1 && getComputedStyle(control).overflowX === "visible";
    const isCovered = !control.contains(
      control.getRootNode().elementFromPoint((left + right) / 2, (top + bottom) / 2),
    );
    return left < 0 || right > innerWidth || spills || isCovered;
  };
  return controls.filter(isCrowded).map(({ textContent, ariaLabel }) => ariaLabel ?? textContent.trim());
}
