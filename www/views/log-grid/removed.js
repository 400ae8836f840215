// Describes the entries that a server has just lost. They are struck out after the row's last entry, as in
// "x=2 at 3", so that the row keeps its height.

import { textWidth } from "../draw/labels.js";
import { isBlank, markOf } from "./cells.js";
import { CELL_GAP, paddedWidth, sum } from "./widths.js";

/** @import { Cell } from "../../engine/types" */
/** @import { Context, GridCell } from "./cells.js" */
/** @import { Row } from "./rows.js" */

/**
 * One way to write the note.
 * @typedef {{ text: string, where: string, width: number }} Wording
 */

/**
 * A note before it is placed. The short wording is used if the full one doesn't fit.
 * @typedef {{ full: Wording, short: Wording, label: string, isPinned: boolean }} Removal
 */

/**
 * @typedef {object} Removed
 * @property {string} text the struck-out text
 * @property {string} where the entries' indexes, if there is room for them
 * @property {string} label the description for screen readers and the tooltip
 * @property {boolean} isPinned true if the text on screen names one of the entries
 * @property {number} left the distance from the start of the first column, in pixels
 * @property {boolean} coversValues true if the note takes the place of the row's values
 */

/** The gap between the row's last entry and the note, which leaves room for the commit bar. */
export const NOTE_GAP = 8;
/** The most entries that a note lists one by one. */
const MAX_LISTED = 2;

/**
 * @param {Row} row
 * @param {Pick<Context, "info" | "losses" | "size" | "isTerse" | "mentions">} context
 * @returns {Removal | null}
 */
export function removalOf({ node, isSeen }, { info, losses, size, isTerse, mentions }) {
  const { by, cells = [] } = (isSeen && losses.get(node.name)) || {};
  if (cells.length === 0) return null;

  const named = cells.filter(({ chip }) => mentions?.commands.includes(chip));
  const listed = cells.length <= MAX_LISTED ? cells : named;
  const nameOf = (/** @type {Cell} */ cell) => (isTerse && isBlank(cell) ? markOf(cell, info) : cell.chip);
  const rest = cells.length - listed.length;
  const list = [...listed.map(nameOf), ...(rest > 0 ? [`+${rest}`] : [])].join(" ");

  const [from, to] = [cells[0].index, cells[cells.length - 1].index];
  const range = from === to ? `${from}` : `${from}–${to}`;
  const text = listed.length > 0 ? list : `${cells.length} entries`;
  const brief = named.length > 0 || cells.length === 1 ? list : `${nameOf(cells[0])}…`;
  const how = !by ? "lost" : info.protocol.slots ? "overwritten" : "truncated";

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
    short: wording(brief, ""),
    label: `${how}: ${text} at ${range}`,
    isPinned: named.length > 0,
  };
}

/**
 * Returns the number of columns up to and including a row's last entry.
 * @param {GridCell[]} cells
 */
export function usedColumns(cells) {
  const used = cells.slice(0, cells.findLastIndex(({ kind }) => kind !== "empty") + 1);
  return sum(used.map(({ span = 1 }) => span));
}

/**
 * Places a note after a row's last entry, and hides the empty cells that it covers.
 * @param {GridCell[]} cells
 * @param {Removal | null} removal
 * @param {{ columns: { width: number }[], room: number, values: number }} space `room` is the width after the
 *   names, and `values` the part of it that the values take
 * @returns {{ cells: GridCell[], removed?: Removed }}
 */
export function placedAfter(cells, removal, { columns, room, values }) {
  if (!removal) return { cells };

  const { full, short, label, isPinned } = removal;
  const edgeAt = (/** @type {number} */ count) => sum(columns.slice(0, count).map(({ width }) => width));
  const used = usedColumns(cells);
  const left = edgeAt(used);
  const { text, where, width } = left + full.width <= room ? full : short;
  if (left + width > room && !isPinned) return { cells };

  /**
   * Empty cells never span columns, so they can be counted from the end.
   * @param {number} n
   */
  const isCovered = (n) => {
    const column = columns.length - cells.length + n;
    return column >= used && edgeAt(column) < left + width;
  };
  return {
    cells: cells.map((cell, n) => (isCovered(n) ? { ...cell, flags: ["covered"] } : cell)),
    removed: { text, where, label, isPinned, left, coversValues: left + width > room - values },
  };
}
