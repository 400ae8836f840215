// Fits the commands in one of the engine's sentences to the room that the sentence has. The engine always sends them
// whole. Plain text, such as a caption, a transcript or an announcement, is never shortened.

import { textWidth } from "../draw/labels.js";
import { wordCutter } from "../draw/words-to-keep.js";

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
/** The padding and the border of a chip, in ems. */
const CHIP_EDGES = 0.6;

/**
 * Shortens a sentence's commands, unless they fit. They share the room that its other words leave. To cut
 * several sentences alike, pass all of their parts.
 * @param {Part[]} parts
 * @param {Room} room
 * @param {() => string[]} [elsewhere] returns the run's other commands
 * @returns {Part[]}
 */
export function fitCommands(parts, { width, lines }, elsewhere) {
  const widthOf = (/** @type {Part} */ part) => textWidth(part.text, 1) + (isCommand(part) ? CHIP_EDGES : 0);
  const widest = width ? width - CHIP_EDGES : MIN_ROOM;
  const least = Math.min(MIN_ROOM, widest);
  const long = parts.filter((part) => isCommand(part) && textWidth(part.text, 1) > least);
  if (long.length === 0) return parts;

  const words = parts.filter((part) => !long.includes(part)).reduce((sum, part) => sum + widthOf(part), 0);
  // A chip that moves to the next line leaves a gap, which may be as wide as the chip itself.
  const share = (width * lines - words) / (long.length + lines - 1);
  const room = lines === Infinity ? widest : Math.max(least, Math.min(widest, share - CHIP_EDGES));

  const texts = [...new Set(parts.filter(isCommand).map(({ text }) => text))];
  const labels = texts.map(wordCutter(texts, room, elsewhere?.()));
  if (new Set(labels).size < texts.length) return parts; // two commands must never look alike

  return parts.map((part) => {
    const text = isCommand(part) ? labels[texts.indexOf(part.text)] : part.text;
    return text === part.text ? part : { ...part, text, whole: part.text };
  });
}

/** @param {Part} part */
const isCommand = ({ kind }) => kind === "entry" || kind === "verbatim";
