// Lays out the text of a static image, wrapping it to fit the width.

import { ENTRY_SVG_CSS } from "../draw/entry.js";
import { round } from "../draw/geometry.js";
import { textWidth } from "../draw/labels.js";
import { splitAtCommands } from "../player/commands.js";
import { group, part, words } from "../stage/scene.js";
import { SIZES } from "../ui/colour.js";
import { rulesOf, styled } from "./cascade.js";

/** @import { EntryState } from "../draw/entry.js" */
/** @import { CommandStates } from "../player/commands.js" */
/** @import { Shape } from "../stage/scene.js" */

/** The font sizes, which are the same as a figure's. */
export const [SMALL, TEXT, STRONG] = SIZES.small;
/** The width of bold text relative to regular text. */
const BOLD = 1.1;
/** The geometry of a command's chip, in ems. `ascent` is its height above the baseline. */
const CHIP = { padding: 0.3, ascent: 0.98, height: 1.28, radius: 0.28 };
/** `textWidth` errs on the wide side. This is the share of its estimate that a typical font needs. */
const TYPICAL_WIDTH = 0.95;

/** The style rules for groups whose classes are `entry` and a state. */
export const ENTRY_RULES = rulesOf(ENTRY_SVG_CSS);

/**
 * @typedef {object} Face
 * @property {number} size
 * @property {number} width
 * @property {string} colour
 * @property {boolean} [bold]
 * @property {number} [most] the maximum number of lines
 * @property {CommandStates} [stateOf] a command that has a state is drawn as a chip
 */

/**
 * Splits a line into chips and the plain text between them.
 * @param {string} line
 * @param {Face} face
 */
function piecesOf(line, { stateOf }) {
  /** @type {{ text: string, state: EntryState | null }[]} */
  const pieces = [];
  for (const { text, isCommand } of splitAtCommands(line)) {
    const state = (isCommand && stateOf?.(text)) || null;
    const last = pieces.at(-1);
    if (last && !last.state && !state) last.text += text;
    else pieces.push({ text, state });
  }
  return pieces;
}

/**
 * @param {{ text: string, state?: EntryState | null }} piece
 * @param {Face} face
 */
function widthOf({ text, state }, { size, bold }) {
  return textWidth(text, size) * (bold || state ? BOLD : 1) + (state ? 2 * CHIP.padding * size : 0);
}

/**
 * Wraps text to a width, truncating it with an ellipsis if it has too many lines.
 * @param {string} text
 * @param {Face} face
 */
export function wrapped(text, face) {
  const { width, most = 8 } = face;
  const isWide = (/** @type {string} */ line) =>
    piecesOf(line, face).reduce((sum, piece) => sum + widthOf(piece, face), 0) > width;
  /** @type {string[]} */
  const lines = [];
  for (const word of text.split(/\s+/).filter(Boolean)) {
    const longer = lines.length ? `${lines.at(-1)} ${word}` : word;
    if (lines.length && !isWide(longer)) lines[lines.length - 1] = longer;
    else lines.push(isWide(word) ? cut(word, isWide) : word);
  }
  if (lines.length <= most) return lines;
  const last = cut(`${lines[most - 1]} …`, isWide);
  return [...lines.slice(0, most - 1), last];
}

/**
 * @param {string} text
 * @param {(text: string) => boolean} isWide
 */
function cut(text, isWide) {
  let short = text;
  while (short.length > 1 && isWide(short)) short = `${short.slice(0, -2).trimEnd()}…`;
  return short;
}

/**
 * Lays out a paragraph starting at `top`. Returns its shapes and its bottom edge.
 * @param {string} text
 * @param {number} x
 * @param {number} top
 * @param {Face} face
 */
export function paragraph(text, x, top, face) {
  const { size, colour, bold } = face;
  const high = Math.round(size * 1.4);
  const lines = wrapped(text, face);
  const look = { "font-weight": bold ? 600 : 400, fill: `var(--${colour})` };
  const hasChips = piecesOf(text, face).some(({ state }) => state);
  const shapes = lines.map((line, n) => {
    const key = `${top} ${n}`;
    const baseline = top + n * high + Math.round(size * 1.05);
    return hasChips
      ? group(key, look, lineWithChips(line, x, baseline, face))
      : words(key, line, x, baseline, size, look);
  });
  return { shapes, bottom: top + lines.length * high };
}

/**
 * Draws a line piece by piece. The viewer's font is unknown, so plain text gets a fixed length, which keeps it clear
 * of the chips.
 * @param {string} line
 * @param {number} x
 * @param {number} baseline
 * @param {Face} face
 * @returns {Shape[]}
 */
function lineWithChips(line, x, baseline, face) {
  const lengthOf = (/** @type {string} */ text) => widthOf({ text }, face) * TYPICAL_WIDTH;
  const shapes = [];
  let left = x;
  for (const [n, { text, state }] of piecesOf(line, face).entries()) {
    const width = state ? widthOf({ text, state }, face) : lengthOf(text);
    if (state) {
      shapes.push(chipShape(`chip ${n}`, text, state, { left, baseline, width }, face.size));
    } else if (text.trim()) {
      // SVG ignores the spaces at either end of a `text` element.
      const start = left + width - lengthOf(text.trimStart());
      const fixed = { textLength: round(lengthOf(text.trim())), lengthAdjust: "spacingAndGlyphs" };
      shapes.push(words(`text ${n}`, text.trim(), start, baseline, face.size, fixed));
    }
    left += width;
  }
  return styled(shapes, ENTRY_RULES);
}

/**
 * @param {string} key
 * @param {string} command
 * @param {EntryState} state
 * @param {{ left: number, baseline: number, width: number }} position
 * @param {number} size the font size
 */
function chipShape(key, command, state, { left, baseline, width }, size) {
  return group(key, { class: `entry ${state}` }, [
    part("cell", "rect", {
      x: round(left),
      y: round(baseline - CHIP.ascent * size),
      width: round(width),
      height: round(CHIP.height * size),
      rx: round(CHIP.radius * size),
    }),
    words("command", command, left + width / 2, baseline, size, {
      "text-anchor": "middle",
      "font-weight": 700,
    }),
  ]);
}

/**
 * Returns a single line of small text.
 * @param {string} key
 * @param {number} x
 * @param {number} y
 * @param {string} text
 * @param {string} colour
 * @param {Shape["attrs"]} [look]
 */
export function note(key, x, y, text, colour, look = {}) {
  return words(key, text, x, y, SMALL, { fill: `var(--${colour})`, ...look });
}
