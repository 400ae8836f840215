// Shortens a command by leaving out whole words. It keeps the value, and whatever tells it from the other commands.

import { cached } from "./cached.js";
import { lettersOf, textWidth } from "./labels.js";

/**
 * A command's words, each with the punctuation that follows it. A text without a key is all value.
 * @typedef {{ text: string, verb: string, key: string[], value: string[] }} Words
 */

/** @typedef {"key" | "value"} Field */
/** @typedef {[field: Field, index: number]} Position a word's position, which means the same in similar commands */

/** Matches `get key`, `cas key old new` and so on, or else `key=value`. */
const COMMAND =
  /^(?:(?<verb>(?:get|append|cas|incr|sync) )(?<read>\S*)|(?<written>[^=]*)(?==))?(?<value>.*)$/su;
const PUNCTUATION = String.raw`\s/\\:.,;|"()[\]{}`;
const WORD_START = new RegExp(`(?<=[^${PUNCTUATION}][${PUNCTUATION}]+)(?![${PUNCTUATION}])`, "u");
const WORD_END = new RegExp(`[${PUNCTUATION}_-]*$`, "u");

/** The widest value that is always kept whole, in ems. A UUID fits. */
const MAX_VALUE = 24;
/** A wider word is split at its hyphens, and any part that is still wider into pieces of `PIECE` letters. In ems. */
const MAX_WORD = 10;
const PIECE = 8;
/** How many differing words are tried beyond the essential ones. Each try measures every similar command. */
const MAX_DIFFERENCES = 6;

/** @type {Field[]} */
const FIELDS = ["key", "value"];

/** @type {(text: string) => Words} */
const wordsOf = cached((text) => {
  const { verb = "", read, written = "", value = "" } = COMMAND.exec(text)?.groups ?? {};
  const isLong = textWidth(value, 1) > MAX_VALUE;
  return { text, verb, key: split(read ?? written), value: isLong ? split(value) : [value] };
});

/** @param {string} text */
function split(text) {
  const isLong = (/** @type {string} */ word) => textWidth(word, 1) > MAX_WORD;

  return text
    .split(WORD_START)
    .flatMap((word) => (isLong(word) ? word.split(/(?<=[_-])(?![_-])/) : word))
    .flatMap((word) => (isLong(word) ? piecesOf(lettersOf(word)) : word));
}

/** @param {string[]} letters */
function piecesOf(letters) {
  const length = Math.ceil(letters.length / PIECE);
  return Array.from({ length }, (_, n) => letters.slice(n * PIECE, (n + 1) * PIECE).join(""));
}

/**
 * Returns a function that leaves out the words of a command that don't fit a width. Similar commands lose the same
 * words. A result is wider than that if its value and the words that tell it apart need more.
 * @param {string[]} together the commands that appear together
 * @param {number} room in ems
 * @param {string[]} [elsewhere] other commands, from which those are also told apart if there is room
 * @returns {(text: string) => string} takes one of `together`
 */
export function wordCutter(together, room, elsewhere = []) {
  const [all, others] = [together, elsewhere].map((texts) => [...new Set(texts)].sort().map(wordsOf));
  /** @type {Map<string, string>} */
  const labels = new Map();

  return (text) => {
    if (!labels.has(text)) {
      const own = wordsOf(text);
      const family = all.filter((one) => one.text === text || (isSimilar(own, one) && !labels.has(one.text)));
      const relatives = others.filter((one) => isSimilar(own, one));
      const fits = family.every((one) => textWidth(one.text, 1) <= room);
      const kept = fits ? null : wordsToKeep(family, room, all, relatives);
      for (const one of family) labels.set(one.text, kept ? labelOf(one, kept) : one.text);
    }
    return labels.get(text) ?? text;
  };
}

/**
 * @param {Words[]} family similar commands
 * @param {number} room
 * @param {Words[]} all the commands that they must differ from
 * @param {Words[]} relatives the similar commands elsewhere
 */
function wordsToKeep(family, room, all, relatives) {
  const last = family[0].key.length - 1;
  const telling = [...family, ...relatives].flatMap((other) => differences(family[0], other));
  const wanted = distinct([...distinct(telling).slice(0, MAX_DIFFERENCES), ["key", last], ["key", 0]]);

  const kept = essentials(family, all);
  if (!kept.some(isInKey)) kept.push(...wanted.filter(isInKey).slice(0, 1));

  /** @param {Position[]} positions */
  const widthWith = (positions) => Math.max(...family.map((one) => textWidth(labelOf(one, positions), 1)));
  const limit = Math.max(room, widthWith(kept));
  /** @param {Position} position */
  const keepIfItFits = (position) => {
    if (kept.some((one) => one.join() === position.join())) return true;

    const fits = widthWith([...kept, position]) <= limit;
    if (fits) kept.push(position);
    return fits;
  };
  wanted.forEach(keepIfItFits);

  // The rest only fills the room. It stops at the first word that doesn't fit, because each gap is harder to read.
  const longestValue = Math.max(...family.map(({ value }) => value.length));
  for (let index = last; index > 0; index -= 1) if (!keepIfItFits(["key", index])) break;
  for (let index = 1; index < longestValue; index += 1) if (!keepIfItFits(["value", index])) break;
  return kept;
}

/**
 * Whether two commands' keys line up word for word.
 * @param {Words} one
 * @param {Words} other
 */
function isSimilar({ key }, other) {
  return key.length === other.key.length && key.some((word, n) => word === other.key[n]);
}

/**
 * Returns the words that a family of commands never loses: the start of the value, and the first word of the key and
 * of the value in which each differs from each related command.
 * @param {Words[]} family
 * @param {Words[]} all
 * @returns {Position[]}
 */
function essentials(family, all) {
  // A command whose key has no word in common with these can't be mistaken for them.
  const words = new Set(family.flatMap(({ key }) => key));
  const related = all.filter(({ key }) => key.some((word) => words.has(word)));

  const firsts = FIELDS.flatMap((field) => {
    const indexes = new Set();
    for (const one of family)
      for (const other of related) indexes.add(one[field].findIndex((word, n) => word !== other[field][n]));
    return [...indexes]
      .filter((index) => index >= 0)
      .map((index) => /** @type {Position} */ ([field, index]));
  });
  return [["value", 0], ...firsts];
}

/**
 * Returns the positions of a command's words that another doesn't have there, in order.
 * @param {Words} one
 * @param {Words} other
 * @returns {Position[]}
 */
function differences(one, other) {
  /** @type {Position[]} */
  const found = [];
  for (const field of FIELDS)
    for (const [n, word] of one[field].entries()) if (word !== other[field][n]) found.push([field, n]);
  return found;
}

/** @param {Position} position */
const isInKey = ([field]) => field === "key";

/** @param {Position[]} positions */
const distinct = (positions) => [...new Map(positions.map((one) => [one.join(), one])).values()];

/**
 * Returns a command with an ellipsis for each run of words that isn't kept.
 * @param {Words} words
 * @param {Position[]} kept
 */
function labelOf(words, kept) {
  const fields = FIELDS.map((field) => {
    const indexes = new Set(kept.filter(([own]) => own === field).map(([, index]) => index));
    return words[field].map((word, n, { length }) => {
      if (indexes.has(n)) return word;
      if (n === length - 1) return "…";
      return indexes.has(n + 1) ? `…${WORD_END.exec(word)?.[0]}` : "";
    });
  });
  return words.verb + fields.flat().join("");
}
