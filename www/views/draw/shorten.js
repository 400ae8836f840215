// Shortens a label to a box in which it can't wrap, so that it still differs from the labels around it.

import { lettersOf, textWidth } from "./labels.js";
import { wordCutter } from "./words-to-keep.js";

/**
 * What is left of a label: `front` starts at the letter `from`, and `back` is its end.
 * @typedef {{ from: number, front: string, back: string }} Cut
 */

/** The most room that a label may claim in order to differ from the others, in ems. Three of these fit on a phone. */
const MAX_CLAIM = 6;
/** The least room in which it's worth trying to keep whole words, in ems. */
const ROOM_FOR_WORDS = 7;
/** How many letters a cut may give up to start at the word that differs. Its second ellipsis already costs two. */
const WORTH_OF_WORD_START = 4;

/**
 * Returns a label that fits a width. A command loses whole words if that is enough, as it does in a sentence. Otherwise
 * a label loses its middle, because names and commands mostly differ at their ends. If the rest could also stand for
 * another label, it keeps a part that differs instead: `…42=alice`, or even `…2…e`.
 * @param {string} text
 * @param {number} room in pixels
 * @param {number} size the font size
 * @param {string[]} [others] the labels that it mustn't be mistaken for, which may include itself
 */
export function shortened(text, room, size, others = []) {
  if (textWidth(text, size) <= room || text.length <= 3) return text;

  const words = room >= ROOM_FOR_WORDS * size ? wordCutter([text, ...others], room / size)(text) : text;
  if (textWidth(words, size) <= room) return words;

  const cut =
    ownCut(text, room, size, others) ?? ownCut(text, room, size, []) ?? cutsOf(lettersOf(text), 1, [-1])[0];
  return cut ? labelOf(cut) : text;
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
  const most = Math.max(room, MAX_CLAIM * size);
  if (whole > most && !ownCut(text, most, size, others)) return room;

  let needed = room;
  while (needed < Math.min(whole, most) && !ownCut(text, needed, size, others)) needed += size / 2;
  return Math.min(needed, whole, most);
}

/**
 * Returns the longest cut that fits a width and couldn't stand for another label, if there is one.
 * @param {string} text
 * @param {number} room
 * @param {number} size
 * @param {string[]} others
 */
function ownCut(text, room, size, others) {
  const letters = lettersOf(text);
  const fits = (/** @type {Cut} */ cut) => textWidth(labelOf(cut), size) <= room;
  let most = 0;
  while (most < letters.length - 1 && fits(cutOf(letters, most + 1, backsOf(letters, most + 1)[0])))
    most += 1;

  const rivals = [...new Set(others)].filter((other) => other !== text);
  /** @param {Cut} cut */
  const isOwn = (cut) => !rivals.some((rival) => couldStandFor(cut, rival)) && fits(cut);
  /** @param {string[]} rival */
  const differenceFrom = (rival) => letters.findIndex((letter, n) => letter !== rival[n]);
  const differences = [...new Set(rivals.map(lettersOf).map(differenceFrom))];

  /** @type {(kept: number, startOf: (end: number) => number) => Cut | undefined} */
  const ownOf = (kept, startOf) =>
    cutsOf(letters, kept, [-1]).find(isOwn) ?? cutsOf(letters, kept, differences, startOf).find(isOwn);
  const wordStart = (/** @type {number} */ end) => letters.slice(0, end + 1).findLastIndex(isPunctuation) + 1;

  for (let kept = most; kept > 0 && kept >= most - WORTH_OF_WORD_START; kept -= 1) {
    const own = ownOf(kept, wordStart);
    if (own) return own;
  }
  for (let kept = most; kept > 0; kept -= 1) {
    const own = ownOf(kept, () => 0);
    if (own) return own;
  }
  return undefined;
}

/**
 * Returns the ways to keep some of a label's letters, the easiest to read first.
 * @param {string[]} letters
 * @param {number} kept
 * @param {number[]} ends the letters that the front must reach, even if it then can't start with the label. −1 for none
 * @param {(end: number) => number} [startOf] returns the earliest letter at which such a front starts
 */
function cutsOf(letters, kept, ends, startOf = () => 0) {
  const backs = backsOf(letters, kept);
  const cuts = ends.flatMap((end) => backs.map((back) => cutOf(letters, kept, back, end, startOf(end))));
  return cuts.filter(({ from }) => from + kept < letters.length);
}

/**
 * Returns how many of the kept letters may come from a label's end, the easiest to read first.
 * @param {string[]} letters
 * @param {number} kept
 */
function backsOf(letters, kept) {
  // A list of pairs keeps a single piece, because `x=…=2` would seem to give x another key's value. Its start only
  // comes first if that includes a whole value.
  const equals = letters.lastIndexOf("=");
  if (letters.indexOf("=") < equals) return kept < letters.indexOf(" ") ? [kept, 0] : [0, kept];

  const half = Math.ceil(kept / 2);
  const value = letters.length - 1 - equals;
  return [value > half && value <= kept ? value : half, kept, 0, half];
}

/**
 * @param {string[]} letters
 * @param {number} kept
 * @param {number} back how many of those come from the end
 * @param {number} [end] see `cutsOf`
 * @param {number} [start] the earliest letter at which the front starts, if it can't start with the label
 * @returns {Cut}
 */
function cutOf(letters, kept, back, end = -1, start = 0) {
  const length = kept - back;
  const from = length > 0 && end >= length ? Math.max(start, end + 1 - length) : 0;
  const [front, rest] = [letters.slice(from, from + length), letters.slice(letters.length - back)];
  return { from, front: front.join(""), back: rest.join("") };
}

/** @param {string} letter */
const isPunctuation = (letter) => "/:. ".includes(letter);

/** @param {Cut} cut */
const labelOf = ({ from, front, back }) => `${from > 0 ? "…" : ""}${front}…${back}`;

/** @type {(cut: Cut, text: string) => boolean} */
const couldStandFor = ({ from, front, back }, text) =>
  (from > 0 ? text.includes(front) : text.startsWith(front)) && text.endsWith(back);
