// Searches the lessons, the glossary and the protocols' rules. Students type the textbook's terms in any order
// and spelling, so words are normalised, matched by prefix and, if they appear nowhere, by similarity.

import { chapters } from "virtual:course";
import { questions, texts } from "virtual:course-texts";
import MiniSearch from "minisearch";
import { loadGlossary, SHARED } from "../../content/glossary.js";
import { PROTOCOLS } from "../../content/protocols.js";
import { lessonTeaching } from "../../content/rule-lessons.js";
import { loadWorkshopEntries } from "../../side-products/pages.js";
import RULES from "./rules.txt?raw";

/**
 * Something that can be found.
 * @typedef {object} Item
 * @property {"term" | "lesson" | "program" | "rule"} kind
 * @property {string} key a lesson's key, an address within write.html, or the route that opens a rule
 * @property {string} name
 * @property {boolean} [isSentence] true for a rule without a question, which is named by what it requires
 * @property {string} note the chapter, protocol or source
 * @property {string[]} keywords phrases that say what the item is about
 * @property {string[]} sentences
 * @property {string} [more] other searchable text, which is never shown
 */

/** @typedef {Item & { excerpt: string }} Result */

/** How much a match in each field counts. A name that is a whole sentence is indexed as text. */
const BOOSTS = { title: 5, keywords: 4, text: 1 };
/** Results that score less than this fraction of the best result of their kind are dropped. */
const CUTOFF = 0.08;
const MAX_RESULTS = { term: 3, lesson: 12, program: 4, rule: 6 };
const STOP_WORDS = new Set(
  "a an and are be between can do does for how i in is it must of on or the to what when why with work".split(
    " ",
  ),
);

/** The ways to ask for a comparison, which are all indexed as “versus”. */
const VERSUS = /^(vs|compar(e|ed|ing|isons?)|differences?)$/;
const SYNONYMS = new Map(Object.entries({ fig: "figure", late: "delayed" }));

/** @param {string} text */
const wordsOf = (text) => text.replace(/['’]/g, "").match(/[\p{L}\d]+/gu) ?? [];

/**
 * Splits text into words for the index. A compound such as `check-quorum` or `ReadIndex` is indexed both in
 * parts and as one word, so that every way of writing it matches.
 * @param {string} text
 */
function tokensOf(text) {
  return (text.replace(/['’]/g, "").match(/[\p{L}\d]+(?:[-_][\p{L}\d]+)*/gu) ?? []).flatMap((compound) => {
    const parts = wordsOf(compound.replace(/(\p{Ll})(\p{Lu})/gu, "$1 $2"));
    return parts.length > 1 ? [...parts, parts.join("")] : parts;
  });
}

/**
 * Normalises a word's case, plural, British spelling and synonyms. Returns null for a word that is too common to index.
 * @param {string} word
 */
function normalise(word) {
  const lower = word.toLowerCase().replace(/(linear|serial|synchron|random)is/, "$1iz");
  if (VERSUS.test(lower)) return "versus";
  const singular = lower.replace(/(?<=..)ies$/, "y").replace(/(?<=ss|sh|ch|x)es$|(?<=..[^su])s$/, "");
  return STOP_WORDS.has(lower) || STOP_WORDS.has(singular) ? null : (SYNONYMS.get(singular) ?? singular);
}

/**
 * Normalises a word of the query and drops its ending. Since words match by prefix, “replicated” then also
 * finds “replication”.
 * @param {string} word
 */
function stem(word) {
  return normalise(word)?.replace(/(?<=.{5})(ability|able|ing|ed)$/, "") ?? null;
}

export class SearchIndex {
  /** @param {Item[]} items */
  constructor(items) {
    this.items = items;
    this.index = new MiniSearch({ fields: Object.keys(BOOSTS), tokenize: tokensOf, processTerm: normalise });
    this.index.addAll(
      items.map(({ kind, name, keywords, sentences, more = "", isSentence }, id) => ({
        id,
        title: isSentence ? "" : name,
        // Each phrase is also a compound, so that an exact phrase outranks its words.
        keywords: keywords.map((phrase) => wordsOf(phrase).join("-")).join(" "),
        text: kind === "term" ? "" : [name, ...sentences, more].join(" "),
      })),
    );
  }

  /**
   * Returns the best results of each kind. `isPartial` is true if nothing matched every word of the query.
   * @param {string} query
   * @returns {{ results: Result[], isPartial: boolean }}
   */
  search(query) {
    const complete = this.matches(query, "AND");
    const matches = complete.length > 0 ? complete : this.matches(query, "OR");

    // Definitions come first, and then the kind with the best match, so that an answer isn't buried under lessons.
    /** @type {Set<Item["kind"]>} */
    const kinds = new Set(["term", ...matches.map(({ id }) => this.items[id].kind)]);
    const results = [...kinds].flatMap((kind) => {
      const ofKind = matches.filter(({ id }) => this.items[id].kind === kind);
      return ofKind
        .filter(({ score }) => score >= CUTOFF * ofKind[0].score)
        .slice(0, MAX_RESULTS[kind])
        .map(({ id, terms }) => ({ ...this.items[id], excerpt: excerptOf(this.items[id], terms) }));
    });
    return { results, isPartial: complete.length === 0 };
  }

  /**
   * @param {string} query
   * @param {"AND" | "OR"} combineWith
   */
  matches(query, combineWith) {
    const prefix = (/** @type {string} */ word) => word.length > 2;
    const options = { tokenize: wordsOf, processTerm: stem, boost: BOOSTS };
    const isKnown = (/** @type {string} */ word) =>
      this.index.search(word, { ...options, prefix, processTerm: (same) => same }).length > 0;
    // Swapping two letters takes two edits.
    const fuzzy = (/** @type {string} */ word) =>
      word.length > 3 && !isKnown(word) && (word.length > 5 ? 2 : 1);

    const words = wordsOf(query).filter(normalise);
    const phrase = words.length > 1 ? [wordsOf(query).join("")] : [];
    return this.index.search(
      { combineWith: "OR", queries: [{ combineWith, prefix, fuzzy, queries: words }, ...phrase] },
      options,
    );
  }

  /**
   * Returns the keywords that the most lessons share, as topics to suggest.
   * @param {number} count
   */
  topics(count) {
    const lessons = this.items.filter(({ kind }) => kind === "lesson");
    const terms = this.items.filter(({ kind }) => kind === "term").map(({ name }) => name);
    const all = [...lessons.flatMap(({ keywords }) => keywords), ...terms];
    const uses = (/** @type {string} */ topic) => all.filter((other) => other === topic).length;
    return [...new Set(all)].sort((a, b) => uses(b) - uses(a)).slice(0, count);
  }
}

/**
 * Returns the item's sentence with the most matching words, or its first if none matches.
 * @param {Item} item
 * @param {string[]} terms the indexed words that matched
 */
function excerptOf({ sentences }, terms) {
  const hits = (/** @type {string} */ sentence) => {
    const words = tokensOf(sentence).map(normalise);
    return terms.filter((term) => words.includes(term)).length;
  };
  // A placeholder such as {leader} only has a value while the lesson is playing.
  const complete = sentences.filter((sentence) => !sentence.includes("{"));
  return complete.reduce((best, one) => (hits(one) > hits(best) ? one : best), complete[0] ?? "");
}

/** @returns {Item[]} */
function lessonItems() {
  return chapters.flatMap((chapter) =>
    chapter.lessons.map(({ key, title, name, minutes }) => {
      const { keywords, sentences, settings } = texts[key];
      const note = `${chapter.title} · ${minutes}\u00a0min`;
      return { kind: "lesson", key, name, note, keywords, sentences, more: [title, ...settings].join(" ") };
    }),
  );
}

/** @returns {Promise<Item[]>} */
async function programItems() {
  const { PROGRAM_ENTRIES, PROGRAMS_CHAPTER } = await loadWorkshopEntries();
  return PROGRAM_ENTRIES.map(({ part, name, note, summary, keywords }) => ({
    kind: "program",
    key: part,
    name,
    note: `${PROGRAMS_CHAPTER.title} · ${note}`,
    keywords,
    sentences: [summary],
  }));
}

/** @returns {Promise<Item[]>} */
async function termItems() {
  /** @type {Map<string, Item>} */
  const items = new Map();
  for (const { key, name: note } of [{ key: SHARED, name: "" }, ...PROTOCOLS]) {
    const glossary = await loadGlossary(key);
    for (const { word, says } of glossary.values()) {
      const keywords = [...glossary].flatMap(([form, entry]) => (entry.says === says ? [form] : []));
      // Each protocol's glossary includes the shared terms.
      if (!items.has(says))
        items.set(says, { kind: "term", key: "", name: word, note, keywords, sentences: [says] });
    }
  }
  return [...items.values()];
}

/** @returns {Item[]} */
function ruleItems() {
  return RULES.trimEnd()
    .split("\n")
    .map((line) => {
      const [protocol, key, words, whenOff, source] = line.split("\t");
      const { name: protocolName } = PROTOCOLS.find((one) => one.key === protocol) ?? {};
      const question = questions[`${protocol}/${key}`];
      // The lesson knows the textbook's terms for the rule's topic.
      const topics = texts[lessonTeaching(protocol, key) ?? ""]?.keywords ?? [];
      return {
        kind: "rule",
        key: `rule/${protocol}/${key}`,
        name: question ?? words,
        isSentence: !question,
        note: `${protocolName} · ${key}`,
        keywords: [key],
        sentences: [question ? words : `Without it: ${whenOff}`],
        more: [protocolName, source, question ? whenOff : "", ...topics].join(" "),
      };
    });
}

/** Builds the index of the whole course. */
export async function courseIndex() {
  const [terms, programs] = await Promise.all([termItems(), programItems()]);
  return new SearchIndex([...terms, ...lessonItems(), ...programs, ...ruleItems()]);
}
