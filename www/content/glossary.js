// Finds the terms in a caption that have a glossary tooltip. The glossary combines the terms shared by all
// protocols with the current protocol's own, and is loaded on demand.

/** @typedef {{ word: string, says: string }} Entry */
/**
 * Maps each form of a term to its entry. Forms are lowercase unless the term is always capitalised.
 * @typedef {Map<string, Entry>} Glossary
 */

/** @type {Record<string, () => Promise<string>>} */
const TEXTS = /** @type {any} */ (import.meta.glob("./glossary/*.txt", { query: "?raw", import: "default" }));
/** Used instead of a protocol key to get only the shared terms. */
export const SHARED = "shared";
/** The most words in a glossary term, as in "total order broadcast". */
const MAX_TERM_WORDS = 3;

/** @param {string} protocol a protocol key, or `SHARED` */
export async function loadGlossary(protocol) {
  const texts = [...new Set([SHARED, protocol])].map((name) => TEXTS[`./glossary/${name}.txt`]?.() ?? "");
  return glossaryOf((await Promise.all(texts)).join("\n"));
}

/**
 * Parses lines such as `term, terms: what it means`. If two lines define the same form, the later one wins.
 * @param {string} text
 * @returns {Glossary}
 */
export function glossaryOf(text) {
  /** @type {Glossary} */
  const glossary = new Map();
  for (const line of text.split("\n").filter(Boolean)) {
    const colon = line.indexOf(": ");
    const forms = line.slice(0, colon).split(", ");
    const entry = { word: forms[0], says: line.slice(colon + 2) };
    for (const form of forms) glossary.set(form, entry);
  }
  return glossary;
}

/**
 * Splits text at its glossary terms. Only the first mention of each term is marked.
 * @param {string} text
 * @param {Glossary} glossary
 * @param {Set<Entry>} [known] the terms already explained; new ones are added to it
 * @param {Entry[]} [names] multi-word names, which are matched as a whole
 * @returns {{ text: string, entry: Entry | null }[]}
 */
export function splitAtTerms(text, glossary, known = new Set(), names = []) {
  /** @type {{ text: string, entry: Entry | null }[]} */
  const parts = [];
  /** @param {string} term */
  const lookUp = (term) => glossary.get(term) ?? glossary.get(term[0].toLowerCase() + term.slice(1));

  let from = 0;
  for (const { 0: word, index } of text.matchAll(/\p{L}[\p{L}-]*/gu)) {
    if (index < from) continue;
    const name = names.find(({ word }) => text.startsWith(word, index));
    // A longer term, such as "state machine", takes priority over its first word.
    const term = phrasesAt(text, index).findLast(lookUp) ?? word;
    const entry = name ?? lookUp(term);
    if (!entry || known.has(entry)) continue;

    known.add(entry);
    const end = index + (name?.word ?? term).length;
    parts.push({ text: text.slice(from, index), entry: null }, { text: text.slice(index, end), entry });
    from = end;
  }

  parts.push({ text: text.slice(from), entry: null });
  return parts.filter((part) => part.text);
}

/**
 * Returns the phrases that begin at an index and could be a term, shortest first.
 * @param {string} text
 * @param {number} index
 */
function phrasesAt(text, index) {
  const [clause = ""] = /^[\p{L} -]+/u.exec(text.slice(index)) ?? [];
  const words = clause.trimEnd().split(" ", MAX_TERM_WORDS);
  return words.map((_, last) => words.slice(0, last + 1).join(" "));
}
