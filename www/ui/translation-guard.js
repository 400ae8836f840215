// Makes the page work with a browser's translator. It does nothing but watch until one shows up.
//
// Translators can't be left to work on what Lit renders:
// - They replace, move and remove its nodes, so Lit would update text that is no longer shown, or throw.
// - Chrome's only watches the body for changes, and not the shadow roots. It never returns to a node that it has
//   handled, which includes everything inside an element with a label or a title.
// - Firefox's translates each text node by itself if there's a comment nearby, and Lit's markers are comments.
// - A translation may arrive after its sentence has been replaced.
//
// So their changes are undone, and each sentence is copied, whole, to an invisible pool in the body, which any
// translator handles. On screen, a stand-in takes the sentence's place, and shows whatever that copy has become.

import { directionOf } from "./format.js";

/**
 * @typedef {object} Sentence
 * @property {Node} parent
 * @property {Map<Text, string>} texts its text nodes, which are empty for now, and what they said
 * @property {HTMLElement[]} elements its inline elements, which are hidden for now
 * @property {HTMLElement} source a copy of the original
 * @property {string} key identifies its entry in the pool
 * @property {HTMLElement} standIn
 */

/** The inline elements that can be part of a sentence. */
const PHRASING = "span, b, strong, i, em, q, s, small, code, kbd, var, cite, mark, ins, del, dfn, a.cited";
/** Translators may move markup to other words, where a chip's colour or a term's tooltip would be wrong. */
const DROPPED_MARKUP = "b, dfn, .chip";
const LEFT_ALONE = "[translate=no], [contenteditable], svg, style, pre, textarea";
/** Matches text that has a word, unlike a name or a time. */
const WORD = /(?!ms\b)\p{L}[\p{L}\p{M}]/u;
const CHANGES = { childList: true, characterDataOldValue: true, subtree: true };

/** How often new sentences are added to the pool, so that a running counter doesn't flood the translator. */
const BATCH_MS = 100;
const MAX_POOLED = 2_000;
/** Translators skip what is hidden or off screen, so the pool is only transparent. */
const POOL_STYLE = "position:fixed;top:0;left:0;display:grid;width:50vw;opacity:0;pointer-events:none";
/** A page may change its language for reasons of its own. If this gets translated, it was a translator. */
const PROBE = "The servers elect a leader.";

/** The copies that the translator works on. All elements share them. */
class Pool {
  /** @type {Set<TranslationGuard>} */
  guards = new Set();
  isTranslating = false;
  /** @type {Map<string, HTMLElement>} */
  entries = new Map();
  #box = Object.assign(document.createElement("div"), { inert: true });
  #ownLanguage = document.documentElement.lang;
  #language = this.#ownLanguage;
  #timer = 0;

  constructor() {
    this.#box.style.cssText = POOL_STYLE;
    new MutationObserver((records) => this.#onTranslation(records)).observe(this.#box, CHANGES);

    const attributeFilter = ["lang", "class"];
    new MutationObserver(() => this.#followLanguage()).observe(document.documentElement, { attributeFilter });
    this.#followLanguage();
  }

  /** @param {boolean} isTranslating */
  setTranslating(isTranslating) {
    if (isTranslating === this.isTranslating) return;
    this.isTranslating = isTranslating;
    for (const guard of this.guards) guard.refresh();
  }

  /** Adds the sentences that are on screen after a short while. */
  requestSoon() {
    this.#timer ||= window.setTimeout(() => {
      this.#timer = 0;
      for (const { key, source } of [...this.guards].flatMap(({ sentences }) => [...sentences]))
        if (!this.entries.has(key) && WORD.test(source.textContent)) this.#add(key, copiesOf(source));
    }, BATCH_MS);
  }

  /** Starts afresh when the user picks a language or returns to the original. Chrome also adds a class. */
  #followLanguage() {
    const page = document.documentElement;
    const language = page.lang + (page.matches(".translated-ltr, .translated-rtl") ? " translated" : "");
    if (language === this.#language) return;

    if (this.#language !== this.#ownLanguage) {
      this.entries.clear();
      this.#box.replaceChildren();
      this.setTranslating(false);
    }
    this.#language = language;
    this.#add(PROBE, [PROBE]);
  }

  /**
   * @param {string} key
   * @param {(Node | string)[]} content
   */
  #add(key, content) {
    const entry = document.createElement("div");
    entry.style.gridArea = "1 / 1";
    entry.append(...content);
    this.entries.set(key, entry);
    this.#box.append(entry);
    if (!this.#box.isConnected) document.body?.append(this.#box);

    const [[oldestKey, oldest]] = this.entries;
    if (this.entries.size > MAX_POOLED && this.entries.delete(oldestKey)) oldest.remove();
  }

  /** @param {MutationRecord[]} records */
  #onTranslation(records) {
    const inEntries = records.filter(({ target }) => target !== this.#box && target.isConnected);
    if (inEntries.length === 0) return;

    this.setTranslating(true);
    const changed = withAncestors(inEntries);
    for (const guard of this.guards) guard.showTranslations(changed);
  }
}

/** @type {Pool} */
let pool;

export class TranslationGuard {
  /** @type {Set<Sentence>} */
  sentences = new Set();

  /**
   * @param {ShadowRoot} root
   * @param {() => void} onresize called when a translation has changed the length of the text
   */
  constructor(root, onresize) {
    pool ??= new Pool();
    this.root = root;
    this.onresize = onresize;
    this.observer = new MutationObserver((records) => this.#undoTranslator(records));
    this.observer.observe(root, CHANGES);
  }

  connect() {
    pool.guards.add(this);
    this.refresh();
  }

  disconnect() {
    pool.guards.delete(this);
  }

  /**
   * Every change to the element's text has to go through this, or it would be taken for a translator's and undone.
   * @param {() => void} draw
   */
  during(draw) {
    this.#undoTranslator(this.observer.takeRecords());
    try {
      draw();
    } finally {
      const records = this.observer.takeRecords();
      if (records.length > 0 && (pool.isTranslating || this.sentences.size > 0)) this.#follow(records);
    }
  }

  /** Replaces all stand-ins, or removes them if the page is no longer translated. */
  refresh() {
    this.#undoTranslator(this.observer.takeRecords());
    this.#renew(() => true);
  }

  /** @param {Set<Node>} changed includes the pool's entries that have changed */
  showTranslations(changed) {
    const translated = [...this.sentences].filter(({ key }) =>
      changed.has(pool.entries.get(key) ?? this.root),
    );
    translated.forEach(show);
    if (translated.length > 0) this.onresize();
  }

  /**
   * Renews the sentences that rendering may have changed.
   * @param {MutationRecord[]} records
   */
  #follow(records) {
    const changed = withAncestors(records);
    this.#renew(({ parent }) => changed.has(parent) || !parent.isConnected, changed);
  }

  /**
   * @param {(sentence: Sentence) => boolean} isStale
   * @param {Set<Node>} [rewritten] includes the text nodes that have new text, which must stay
   */
  #renew(isStale, rewritten) {
    for (const sentence of [...this.sentences].filter(isStale)) {
      for (const [text, data] of sentence.texts) if (!rewritten?.has(text)) text.data = data;
      for (const { style } of sentence.elements) style.display = "";
      sentence.standIn.remove();
      this.sentences.delete(sentence);
    }

    if (pool.isTranslating && isTranslatable(this.root.host)) {
      for (const nodes of sentencesIn(this.root)) this.sentences.add(standInFor(nodes));
      pool.requestSoon();
    }
    this.observer.takeRecords();
  }

  /** @param {MutationRecord[]} records changes that rendering didn't make */
  #undoTranslator(records) {
    // A <font> isn't rendered inside SVG, so a picture's label would vanish.
    const labels = records
      .filter((record) => record.target instanceof SVGElement && addsFont(record))
      .map(({ target }) => target);
    const foreign = records.filter(
      ({ target }) => labels.includes(target) || !elementOf(target)?.closest(LEFT_ALONE),
    );
    if (!foreign.some(changesText) || !isTranslatable(this.root.host)) return;

    for (const { target, oldValue, addedNodes, removedNodes, nextSibling } of foreign.toReversed()) {
      if (target instanceof Text) target.data = oldValue ?? "";
      for (const node of addedNodes) node.parentNode?.removeChild(node);
      for (const node of removedNodes)
        target.insertBefore(node, nextSibling?.parentNode === target ? nextSibling : null);
    }

    this.observer.takeRecords();
    pool.setTranslating(true);
  }
}

/** @param {Node} node */
const elementOf = (node) => (node instanceof Element ? node : node.parentElement);

/** @param {Node} node */
const copiesOf = (node) => Array.from(node.childNodes, (child) => child.cloneNode(true));

/**
 * @param {Node} node
 * @returns {node is Text}
 */
const hasText = (node) => node instanceof Text && node.data.trim() !== "";

/** @param {MutationRecord} record */
const addsFont = ({ addedNodes }) => [...addedNodes].some(({ nodeName }) => nodeName === "FONT");

/**
 * Whether a change edits, replaces or adds to the page's text. Other extensions only add elements of their own.
 * @param {MutationRecord} record
 */
function changesText(record) {
  const { target, removedNodes } = record;
  const isEdit = [target, ...removedNodes].some((node) => node instanceof Text);
  return target.isConnected && (isEdit || addsFont(record));
}

/**
 * False if an element is inside one that opts out, even beyond its shadow root.
 * @param {Element} element
 * @returns {boolean}
 */
function isTranslatable(element) {
  const root = element.getRootNode();
  return (
    !element.closest("[translate=no], .notranslate") &&
    (!(root instanceof ShadowRoot) || isTranslatable(root.host))
  );
}

/**
 * Returns the nodes that have changed, and all that contain them.
 * @param {MutationRecord[]} records
 */
function withAncestors(records) {
  const nodes = new Set(records.map(({ target }) => target));
  for (const { parentNode } of nodes) if (parentNode) nodes.add(parentNode);
  return nodes;
}

/**
 * Returns each stretch of text and inline elements that doesn't have a stand-in yet.
 * @param {Node} parent
 * @returns {Node[][]}
 */
function sentencesIn(parent) {
  if (parent instanceof Element && parent.matches(LEFT_ALONE)) return [];
  const children = [...parent.childNodes];
  if (!children.some(hasText)) return children.flatMap(sentencesIn);

  /** @type {Node[][]} */
  const stretches = [[]];
  for (const node of children) {
    if (isInline(node)) stretches[stretches.length - 1].push(node);
    else stretches.push([node], []);
  }
  return stretches.flatMap((nodes) => (nodes.some(hasText) ? [nodes] : nodes.flatMap(sentencesIn)));
}

/**
 * @param {Node} node
 * @returns {boolean}
 */
function isInline(node) {
  if (!(node instanceof Element)) return true;
  // An element that isn't rendered yet has no computed style.
  const flows = node.matches(PHRASING) && ["inline", ""].includes(getComputedStyle(node).display);
  return flows && [...node.childNodes].every(isInline);
}

/**
 * Replaces a sentence on screen. Its nodes stay where they are, because Lit finds them by their positions.
 * @param {Node[]} nodes
 * @returns {Sentence}
 */
function standInFor(nodes) {
  /** @type {Sentence["texts"]} */
  const texts = new Map();
  /** @type {(node: Node, into: ParentNode) => void} */
  const copy = (node, into) => {
    if (node instanceof Text) {
      texts.set(node, node.data);
      into.append(node.data.replace(/\s*\n\s*/g, " "));
    } else if (node instanceof Element) {
      const inner = node.matches(DROPPED_MARKUP)
        ? into
        : into.appendChild(/** @type {Element} */ (node.cloneNode()));
      for (const child of node.childNodes) copy(child, inner);
    }
  };

  const source = document.createElement("div");
  for (const node of nodes) copy(node, source);
  source.normalize();

  const standIn = Object.assign(document.createElement("span"), { translate: false });
  nodes.find(hasText)?.after(standIn);

  const elements = nodes.filter((node) => node instanceof HTMLElement);
  for (const { style } of elements) style.display = "none";
  for (const text of texts.keys()) text.data = "";

  const key = new XMLSerializer().serializeToString(source);
  const sentence = { parent: standIn.parentNode ?? standIn, texts, elements, source, key, standIn };
  show(sentence);
  return sentence;
}

/**
 * Shows a sentence's translation, or the original until there is one. Translators drop the spaces around it.
 * @param {Sentence} sentence
 */
function show({ source, key, standIn }) {
  const entry = pool.entries.get(key) ?? source;
  const [before, after] = [/^\s/, /\s$/].map((space) =>
    space.test(source.textContent) && !space.test(entry.textContent) ? " " : "",
  );

  const direction = directionOf(entry.textContent) === "rtl" ? "direction:rtl;unicode-bidi:isolate" : "";
  standIn.style.cssText = `all:unset;${direction}`;
  standIn.replaceChildren(before, ...copiesOf(entry), after);
}
