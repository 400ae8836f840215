// Describes the entries that a server has just lost. They are struck out to the right of the numbered columns, as in
// "x=2 at 3", so that they never appear under an index that they didn't have.

import { textWidth } from "../draw/labels.js";
import { isBlank, termLabelOf } from "./cells.js";
import { briefOf } from "./commands.js";
import { CELL_GAP, paddedWidth } from "./widths.js";

/** @import { Cell } from "../../engine/types" */
/** @import { Context } from "./cells.js" */
/** @import { Row } from "./rows.js" */

/**
 * One way to write the note.
 * @typedef {{ text: string, where: string, width: number }} Wording
 */

/**
 * A note before its wording is chosen. The short one has no indexes, and the brief one also shortens long commands.
 * @typedef {{ full: Wording, short: Wording, brief: Wording, label: string, isPinned: boolean }} Removal
 */

/**
 * @typedef {object} Removed
 * @property {string} text the struck-out text, which is empty if there is no room for it
 * @property {string} where the entries' indexes, if there is room for them
 * @property {string} label the description for screen readers and the tooltip
 * @property {boolean} isPinned true if the text on screen names one of the entries
 */

/** The gap between the last column and the note, which leaves room for the commit bar. */
export const NOTE_GAP = 8;
/** The most entries that a note lists one by one. */
const MAX_LISTED = 2;

/**
 * Returns the note about the entries that a row's server has just lost, or null if there are none.
 * @param {Row} row
 * @param {Pick<Context, "info" | "losses" | "size" | "isTerse" | "mentions" | "commands">} context
 * @returns {Removal | null}
 */
export function removalOf({ node, isSeen }, { info, losses, size, isTerse, mentions, commands }) {
  const { by: removedBy, cells = [] } = (isSeen && losses.get(node.name)) || {};
  if (cells.length === 0) return null;

  // A long list keeps the entries that the caption names, and counts the rest: "x=2 +3".
  const named = cells.filter(({ chip }) => mentions?.commands.includes(chip));
  const listed = cells.length <= MAX_LISTED ? cells : named;
  const rest = cells.length - listed.length;
  const nameOf = (/** @type {Cell} */ cell) =>
    isTerse && isBlank(cell) ? termLabelOf(cell, info) : cell.chip;
  const briefNameOf = (/** @type {Cell} */ cell) =>
    cell.plain ? nameOf(cell) : briefOf(cell.chip, commands);
  /** @param {typeof nameOf} name */
  const listOf = (name) => [...listed.map(name), ...(rest > 0 ? [`+${rest}`] : [])].join(" ");
  /** @param {typeof nameOf} name */
  const summaryOf = (name) => (named.length > 0 || cells.length === 1 ? listOf(name) : `${name(cells[0])}…`);

  const [from, to] = [cells[0].index, cells[cells.length - 1].index];
  const range = from === to ? `${from}` : `${from}–${to}`;
  const text = listed.length > 0 ? listOf(nameOf) : `${cells.length} entries`;
  const removal = info.protocol.slots ? "overwritten" : "truncated";
  const how = removedBy ? removal : "lost";

  /**
   * @param {string} text
   * @param {string} where
   */
  const wording = (text, where) => {
    const width = NOTE_GAP + paddedWidth(text, size) + (where ? CELL_GAP + textWidth(where, size) : 0);
    return { text, where, width: Math.ceil(width) };
  };
  return {
    full: wording(text, `at ${range}`),
    short: wording(summaryOf(nameOf), ""),
    brief: wording(summaryOf(briefNameOf), ""),
    label: `${how}: ${text} at ${range}`,
    isPinned: named.length > 0,
  };
}

/**
 * Returns the longest wording of a note that fits a width.
 * @param {Removal} removal
 * @param {number} room
 * @returns {Removed}
 */
export function fitRemoval({ full, short, brief, label, isPinned }, room) {
  const { text = "", where = "" } = [full, short, brief].find(({ width }) => width <= room) ?? {};
  return { text, where, label, isPinned };
}
