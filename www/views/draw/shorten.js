// Shortens a label to a box in which it can't wrap, so that it still differs from the labels around it.
//
// A label has one list of ever shorter forms, and takes the first that fits: the whole command, then its key's short
// form, and then just the value if the run has only one key. Letters are only cut if even that is too wide.

import { cachedLists } from "./cached.js";
import { lettersOf, textWidth } from "./labels.js";
import {
  couldStandFor,
  fieldsOf,
  GAP,
  gapFor,
  joined,
  keysOf,
  narrower,
  PAIRS,
  shortKey,
  wordsOf,
} from "./words-to-keep.js";

/** @import { Fields } from "./words-to-keep.js" */

/** The most room that a label may claim in order to differ from the others, in ems. Three of these fit on a phone. */
const MAX_CLAIM = 6;
/** How many letters a value keeps while its key still has any to lose, and the most that a cut label has. */
const LETTERS = { value: 12, label: 60 };

/**
 * Returns a label that fits a width. It couldn't stand for any of the others, unless no such label fits.
 * @param {string} text
 * @param {number} room in pixels
 * @param {number} size the font size
 * @param {string[]} [others] the run's commands, or other labels that it mustn't be mistaken for
 */
export function shortened(text, room, size, others = []) {
  /** @param {string} label */
  const fits = (label) => textWidth(label, size) <= room;
  if (fits(text) || text.length <= 3) return text;

  const { all } = formsOf([text], others);
  return all.find(fits) ?? all.reduce(narrower);
}

/**
 * Returns a command with its key's short form, followed by any shorter form that doesn't cut a word either.
 * @param {string} text
 * @param {string[]} others the run's commands
 */
export const wordForms = (text, others) => inWords(text, keysOf([text, ...others])).map(textOf);

/**
 * Returns a function that writes a command with the longest form of its key that fits in all of that key's labels. Their
 * room differs, but equal keys should look equal.
 * @param {{ text: string, fits: (label: string) => boolean }[]} labels
 * @param {string[]} others the run's commands
 * @returns {(text: string) => string}
 */
export function spellingFor(labels, others) {
  const spellingsOf = (/** @type {string} */ text) => [text, ...wordForms(text, others)];
  /** @type {Map<string, number>} the index of each shortened key's spelling */
  const chosen = new Map();

  for (const { text, fits } of labels.filter(({ text, fits }) => !fits(text))) {
    const spellings = spellingsOf(text);
    const index = spellings.some(fits) ? spellings.findIndex(fits) : spellings.length - 1;
    for (const key of keysOf([text])) chosen.set(key, Math.max(index, chosen.get(key) ?? 0));
  }

  return (text) => {
    const index = chosen.get(keysOf([text])[0]);
    return index ? spellingsOf(text)[index] : text;
  };
}

/**
 * Returns the least width, from `room` up, in which a shortened label can't be mistaken for any of the others. It is
 * never more than the whole label needs. If `MAX_CLAIM` isn't enough, the label makes do with `room`.
 * @param {string} text
 * @param {number} room in pixels
 * @param {number} size the font size
 * @param {string[]} others
 */
export function roomToDiffer(text, room, size, others) {
  const whole = textWidth(text, size);
  if (whole <= room) return whole;

  const needed = textWidth(formsOf([text], others).narrowest, size);
  return needed > MAX_CLAIM * size ? room : Math.max(room, needed);
}

/** @type {(text: string, keys: string[]) => [keyed: Fields, shortest: Fields]} */
function inWords(text, keys) {
  const fields = fieldsOf(text, keys);
  const key = shortKey(fields.key, keys);
  const isImplied = keys.length === 1 && fields.key !== text;
  return [
    { ...fields, key },
    { ...fields, key: isImplied ? narrower(key, GAP) : key },
  ];
}

/** @param {Fields} fields */
const textOf = ({ verb, key, sign, value }) => verb + key + sign + value;

/** Returns a label's forms. Only those that come after `narrowest` could stand for one of the others. */
const formsOf = cachedLists(([text], others) => {
  const keys = keysOf([text, ...others]);
  const rivals = (keys.includes(text) ? keys : others).filter((other) => other !== text);
  /** @param {string} label */
  const isClear = (label) => !rivals.some((rival) => couldStandFor(label, rival));

  const [keyed, shortest] = inWords(text, keys);
  const cuts = [...withoutWords(shortest, isClear), ...withoutLetters(shortest, isClear)];
  const clear = [textOf(keyed), textOf(shortest), ...cuts];
  const narrowest = clear.reduce(narrower);
  const unclear = withoutLetters({ verb: "", key: "", sign: "", value: narrowest }, () => true);
  return { narrowest, all: [...clear, ...unclear] };
});

/**
 * Leaves out the words between a value's first and last. The first may go too if it's an old value or a pair.
 * @param {Fields} fields
 * @param {(label: string) => boolean} isClear
 */
function withoutWords({ verb, key, sign, value }, isClear) {
  const pieces = [verb + key + sign, ...wordsOf(value)];
  const order = middleFirst([...pieces.keys()].slice(1));
  const kept = verb === "cas " || PAIRS.test(value) ? 1 : 2;
  return leaveOut(pieces, order.slice(0, -kept), gapFor, isClear);
}

/**
 * Leaves out letters: first from the end of the key, and then from the middle of the value. Keys mostly differ in their
 * digits, and values and names at their ends, so those go last.
 * @param {Fields} fields
 * @param {(label: string) => boolean} isClear
 */
function withoutLetters({ verb, key, sign, value }, isClear) {
  /** @type {string[]} */
  const letters = [];
  const [inVerb, inKey, inSign, inValue] = [verb, key, sign, value].map((field) =>
    lettersOf(field).map((letter) => letters.push(letter) - 1),
  );

  const ofValue = middleFirst(inValue);
  const isDigit = (/** @type {number} */ index) => Number(/\d/.test(letters[index]));
  const digitsLast = inKey.toReversed().sort((a, b) => isDigit(a) - isDigit(b));
  // A key such as `x` is no wider than the ellipsis that would replace it.
  const ofKey = inKey.length > 1 || key === GAP ? [...digitsLast, ...inSign] : [];
  const order = [ofValue.slice(0, -LETTERS.value), ofKey, ofValue.slice(0, -1), inVerb, inKey, inSign];

  // Cutting from the front needs fewer gaps. A list must be cut that way, as `x=…=2` would give x another key's value.
  const orders = [...(PAIRS.test(value) ? [] : [new Set(order.flat())]), letters.keys()];
  const labels = orders.flatMap((one) => leaveOut(letters, [...one], () => GAP, isClear));
  return labels.filter((label) => label !== GAP && [...label].length <= LETTERS.label);
}

/**
 * Leaves out one piece after another, except for those that a label needs, and returns the label after each.
 * @param {string[]} pieces
 * @param {number[]} order the indexes of the pieces that may go
 * @param {(piece: string) => string} gapOf
 * @param {(label: string) => boolean} isClear
 */
function leaveOut(pieces, order, gapOf, isClear) {
  const labels = [];
  let kept = pieces;
  for (const index of order) {
    const fewer = kept.with(index, gapOf(pieces[index]));
    const label = joined(fewer);
    if (!isClear(label)) continue;

    kept = fewer;
    labels.push(label);
  }
  return labels;
}

/**
 * Orders consecutive indexes from the middle outwards, ending with the last one.
 * @param {number[]} indexes
 */
function middleFirst(indexes) {
  const middle = indexes[0] + (indexes.length - 1) / 2;
  return indexes.toSorted((a, b) => Math.abs(a - middle) - Math.abs(b - middle));
}
