// Gives each key one short form, which is made of whole words: those that tell it from the run's other keys, or else
// its last word. The form doesn't depend on the room, so every view spells a key alike.

import { cached, cachedLists } from "./cached.js";
import { textWidth } from "./labels.js";

/**
 * The parts of a label. One without a key is all `value`.
 * @typedef {{ verb: string, key: string, sign: string, value: string }} Fields
 */

export const GAP = "…";

/** Each matches the start of a command, up to its value: `get key`, `cas key old new` or `key=value`. */
const COMMANDS = [
  /^(?<verb>(?:get|incr|sync) )(?<key>.+?)(?<sign> ?→ ?|$)/su,
  /^(?<verb>(?:append|cas) )(?<key>\S+)(?<sign> )/u,
  /^(?<verb>(?:set )?)(?<key>[^=]+)(?<sign>=)/u,
];
/** Matches a list of pairs, such as a state machine's contents. */
export const PAIRS = /=.* \S+=/su;

const PUNCTUATION = String.raw`\s/\\:.,;|"()[\]{}`;
const WORD_START = new RegExp(`(?<=[^${PUNCTUATION}][${PUNCTUATION}]+)(?![${PUNCTUATION}])`, "u");
const WORD_END = new RegExp(`[${PUNCTUATION}_-]*$`, "u");
const ADJACENT_GAP = new RegExp(`${GAP}[${PUNCTUATION}_-]*(?=${GAP})`, "gu");

/** A wider word counts as several if it has hyphens, underscores or camel case. In ems. */
const MAX_WORD = 10;
const PART_START = /(?<=[_-])(?![_-])|(?<=\p{Ll})(?=\p{Lu})/u;

/** Splits a string into words, each with the punctuation that follows it. */
export const wordsOf = cached((text) =>
  text.split(WORD_START).flatMap((word) => (textWidth(word, 1) > MAX_WORD ? word.split(PART_START) : word)),
);

/**
 * Returns what is left of a word that is left out.
 * @param {string} word
 */
export const gapFor = (word) => GAP + WORD_END.exec(word)?.[0];

/**
 * Joins the pieces of a label, with one ellipsis for each run of gaps. A dot next to it would look like a fourth.
 * @param {string[]} pieces
 */
export const joined = (pieces) =>
  pieces
    .join("")
    .replace(ADJACENT_GAP, "")
    .replace(/\.?…\.?/g, GAP);

/**
 * Whether a label could be a string in full, or with something in place of each ellipsis.
 * @param {string} label
 * @param {string} text
 */
export function couldStandFor(label, text) {
  const [start, ...pieces] = label.split(GAP);
  const end = pieces.pop();
  if (end === undefined) return label === text;
  if (!text.startsWith(start) || !text.endsWith(end)) return false;

  let reached = start.length;
  for (const piece of pieces) {
    const found = text.indexOf(piece, reached + 1);
    if (found < 0) return false;
    reached = found + piece.length;
  }
  return reached < text.length - end.length;
}

/** Returns a command's fields, or null for any other text. */
const parse = cached((text) => {
  const match = PAIRS.test(text) ? null : COMMANDS.map((pattern) => pattern.exec(text)).find(Boolean);
  return match ? /** @type {Fields} */ ({ ...match.groups, value: text.slice(match[0].length) }) : null;
});

/**
 * Returns the keys that some commands name.
 * @param {string[]} commands
 */
export const keysOf = (commands) => [...new Set(commands.flatMap((command) => parse(command)?.key ?? []))];

/**
 * Splits a command, or a label that starts with one of the run's keys, as `key→value` does.
 * @param {string} text
 * @param {string[]} keys
 * @returns {Fields}
 */
export function fieldsOf(text, keys) {
  const [key, sign = "", ...rest] = text.split(/(→)/);
  if (keys.includes(key)) return { verb: "", key, sign, value: rest.join("") };
  return parse(text) ?? { verb: "", key: "", sign: "", value: text };
}

/**
 * Returns a key's short form. Keys that line up word for word lose the same words, so that they can be compared.
 * @param {string} key
 * @param {string[]} keys the run's keys
 */
export function shortKey(key, keys) {
  const own = wordsOf(key);
  /** @param {string[]} words */
  const linesUp = (words) => words.length === own.length && words.some((word, n) => word === own[n]);
  const family = keys.filter((other) => linesUp(wordsOf(other)));
  return family.length > 0 ? narrower(key, formOf(key, wordsToKeep(family, keys))) : key;
}

/** Returns the indexes of the words that a family keeps. It loses them from the front, unless that makes one unclear. */
const wordsToKeep = cachedLists((family, keys) => {
  /** @type {(key: string, form: string) => boolean} */
  const isClear = (key, form) => keys.every((other) => other === key || !couldStandFor(form, other));

  let kept = [...wordsOf(family[0]).keys()];
  for (const index of kept) {
    const fewer = kept.filter((n) => n !== index);
    if (fewer.length > 0 && family.every((key) => isClear(key, formOf(key, fewer)))) kept = fewer;
  }
  return kept;
});

/** @type {(key: string, kept: number[]) => string} */
const formOf = (key, kept) => joined(wordsOf(key).map((word, n) => (kept.includes(n) ? word : gapFor(word))));

/**
 * Returns a string's shortened form, unless its ellipses take more room than they save.
 * @param {string} text
 * @param {string} form
 */
export const narrower = (text, form) => (textWidth(form, 1) < textWidth(text, 1) ? form : text);
