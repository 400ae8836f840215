// Fits the commands in one of the engine's sentences to the room that the sentence has. The engine always sends them
// whole. Plain text, such as a caption, a transcript or an announcement, is never shortened.

import { textWidth } from "../draw/labels.js";
import { shortened, wordForms } from "../draw/shorten.js";
import { fieldsOf } from "../draw/words-to-keep.js";

/** @import { Part } from "./commands.js" */

/**
 * The room for a sentence.
 * @typedef {object} Room
 * @property {number} width of a line, in ems, or 0 if it hasn't been measured
 * @property {number} lines how many lines the sentence should take, or Infinity. It takes more rather than
 *   become unclear
 */

/** The room that a command gets however long its sentence is, unless a line is narrower. In ems. */
const MIN_ROOM = 13;
/** The widest key or value that is never cut between letters, in ems. A UUID fits. */
const MAX_FIELD = 24;
/** The padding and the border of a chip, in ems. */
const CHIP_EDGES = 0.6;

/**
 * Shortens a sentence's commands, unless it fits with all of them whole. To cut several sentences alike, pass all of
 * their parts.
 * @param {Part[]} parts
 * @param {Room} room
 * @param {() => string[]} [elsewhere] returns the run's other commands
 * @returns {Part[]}
 */
export function fitCommands(parts, { width, lines }, elsewhere) {
  const texts = [...new Set(parts.filter(isCommand).map(({ text }) => text))];
  const widest = Math.max(...texts.map((text) => textWidth(text, 1)));
  const line = width ? width - CHIP_EDGES : MIN_ROOM;
  const least = Math.min(MIN_ROOM, line);
  const fits = lines === Infinity ? widest <= line : linesOf(parts, width) <= lines;
  if (widest <= least || fits) return parts;

  const others = [...texts, ...(elsewhere?.() ?? [])];
  const room = Math.max(least, line / 2);
  const labels = texts.map((text) => {
    // Commands that only differ in their length lose the same amount.
    const longer = texts.filter((other) => text.startsWith(other)).map((other) => text.slice(other.length));
    return labelOf(text, room + Math.max(...longer.map((rest) => textWidth(rest, 1))), others);
  });
  if (new Set(labels).size < texts.length) return parts; // two commands must never look alike

  return parts.map((part) => {
    const text = isCommand(part) ? labels[texts.indexOf(part.text)] : part.text;
    return text === part.text ? part : { ...part, text, whole: part.text };
  });
}

/**
 * Estimates how many lines a sentence takes. A command only breaks if it's wider than a line.
 * @param {Part[]} parts
 * @param {number} width in ems
 */
function linesOf(parts, width) {
  const widths = parts.flatMap((part) =>
    isCommand(part)
      ? textWidth(part.text, 1) + CHIP_EDGES
      : part.text.split(/(?<= )/).map((word) => textWidth(word, 1)),
  );

  let [lines, left] = [0, 0];
  for (const needed of widths) {
    if (needed > left) [lines, left] = [lines + Math.ceil(needed / width), width];
    left -= needed;
  }
  return lines;
}

/**
 * Returns a command with its key's short form. A sentence can wrap, so that may be wider than the room.
 * @param {string} text
 * @param {number} room in ems
 * @param {string[]} others
 */
function labelOf(text, room, others) {
  const [form] = wordForms(text, others);
  const { key, value } = fieldsOf(form, []);
  const isReadable = [key, value].every((field) => textWidth(field, 1) <= MAX_FIELD);
  return isReadable ? form : shortened(text, room, 1, others);
}

/** @param {Part} part */
const isCommand = ({ kind }) => kind === "entry" || kind === "verbatim";
