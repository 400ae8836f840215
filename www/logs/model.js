// Describes everything that the log grid shows as plain data, for the element (grid.js) and for exported
// pictures (still/logs.js).

import { stateWords } from "../draw/entry.js";
import { isEqual } from "../draw/equal.js";
import { decidesOneValue, termsOf } from "../engine/terms.js";
import { cellsOf } from "./cells.js";
import { columnsOf, MIN_COLUMNS } from "./folds.js";
import { progressOf, variableName } from "./progress.js";
import { proposalCells, proposalTitles } from "./proposals.js";
import { firstDifference, rowsOf } from "./rows.js";
import { columnWidths, fitInto, MAX_COLUMNS, NAMES_WIDTH, sum, valueWidth } from "./widths.js";

/** @import { EntryState } from "../draw/entry.js" */
/** @import { Cell, Frame, Info, Inside, NodeFrame, ServerLog } from "../engine/types" */
/** @import { GridCell } from "./cells.js" */
/** @import { Column } from "./folds.js" */
/** @import { Row } from "./rows.js" */

/**
 * @typedef {object} Input
 * @property {Frame} frame
 * @property {Info} info
 * @property {number} width of the grid, in pixels
 * @property {number} size the font size
 * @property {number | null} [start] the first index to show if the user has scrolled
 * @property {ServerLog[]} [logs] the parts of the logs that the frame omits
 * @property {Inside[]} [insides] the variables of every server if the protocol decides one value. Otherwise
 *   the leader's, if the user has asked for them
 * @property {Map<string, NonNullable<NodeFrame["lost"]>>} losses the entries to strike out, by server
 * @property {string} [seenAs] limits the grid to what this server or client knows
 */

/**
 * @typedef {object} GridRow
 * @property {string} name
 * @property {"" | "leader" | "stale" | "down"} badge how the server's name is drawn
 * @property {boolean} startsSide true if a partition separates this row from the one above
 * @property {string} description the server's role and log positions, for screen readers
 * @property {GridCell[]} cells
 * @property {string[]} values the texts in the columns after the entries
 */

/**
 * @typedef {object} Grid
 * @property {string} corner the heading of the column of names
 * @property {(Column & { title: string, width: number })[]} columns
 * @property {{ title: string, width: number }[]} values the columns after the entries: the leader's variables
 *   that aren't log positions, and each server's state machine
 * @property {GridRow[]} rows
 * @property {{ state: EntryState, words: string }[]} legend the states that the cells show
 */

/** The fields of a frame, its servers and their entries that the grid depends on. */
const FRAME_FIELDS = /** @type {const} */ (["log", "groups", "quorums", "looks", "onStory", "pause", "harm"]);
const NODE_FIELDS = /** @type {const} */ ([
  "up",
  "kind",
  "role",
  "term",
  "membership",
  "promised",
  "commit",
  "state",
]);
const CELL_FIELDS = /** @type {const} */ ([
  "index",
  "snapshotFrom",
  "term",
  "text",
  "durable",
  "committed",
  "chosen",
  "conflicts",
  "damaged",
]);

/**
 * True if two frames of one run have the same grid. Most events only change timers and messages.
 * @param {Frame} a
 * @param {Frame} b
 * @param {boolean} [showsAcks] true for a leader's point of view, which depends on who has acknowledged what
 */
export function haveSameLogs(a, b, showsAcks = false) {
  if (a === b) return true;
  const isSameCell = (/** @type {Cell} */ one, /** @type {Cell} */ other) =>
    CELL_FIELDS.every((field) => one[field] === other[field]) &&
    (!showsAcks || isEqual(one.acks, other.acks));
  const isSameLog = (/** @type {Cell[]} */ one, /** @type {Cell[]} */ other) =>
    one.length === other.length && one.every((cell, n) => isSameCell(cell, other[n]));
  const isSameNode = (/** @type {NodeFrame} */ node, /** @type {number} */ n) =>
    node === b.nodes[n] ||
    (NODE_FIELDS.every((field) => node[field] === b.nodes[n][field]) &&
      isSameLog(node.cells, b.nodes[n].cells));
  return (
    a.nodes.length === b.nodes.length &&
    FRAME_FIELDS.every((field) => isEqual(a[field], b[field])) &&
    a.nodes.every(isSameNode)
  );
}

/**
 * @param {Input} input
 * @returns {Grid}
 */
export function gridOf(input) {
  const { frame, info, logs = [], seenAs = "" } = input;
  const rows = rowsOf(frame, logs, seenAs);
  const grid = decidesOneValue(info) ? proposalGrid(rows, input) : logGrid(rows, input);
  const shown = new Set(grid.rows.flatMap(({ cells }) => cells.map(({ state }) => state)));
  const words = /** @type {[EntryState, string][]} */ (Object.entries(stateWords(info, frame)));
  const legend = words.filter(([state]) => shown.has(state)).map(([state, words]) => ({ state, words }));
  return { ...grid, legend };
}

/**
 * @param {Row[]} rows
 * @param {Input} input
 * @returns {Omit<Grid, "legend">}
 */
function logGrid(rows, input) {
  const { frame, info, width, insides = [] } = input;
  const progress = progressOf(insides[0]);
  const texts = rows.map(({ node, isSeen }) => [
    ...progress.columns.map(({ values }) => values.get(node.id) ?? "–"),
    !isSeen ? "?" : node.up ? node.state : "–",
  ]);
  const values = [...progress.columns.map(({ title }) => title), "state"].map((title, n) => ({
    title,
    width: valueWidth([title, ...texts.map((row) => row[n])], input),
  }));
  const room = width - NAMES_WIDTH - sum(values.map((value) => value.width));
  // A leader may point just past the end of its log.
  const last = Math.max(frame.log.last, ...progress.pointers.map(({ index }) => index));
  const layOut = (/** @type {boolean} */ hasText) =>
    fitColumns(rows, last, room, input, (row, columns) => {
      const pointers = progress.pointers.filter(({ node }) => node === row.node.id);
      return cellsOf(row, columns, { ...input, hasText, pointers });
    });
  const whole = layOut(true);
  // Long logs that consist of nothing but no-ops only show their terms.
  const isBlank = rows.every(({ node }) => node.cells.every(({ plain, brief }) => plain && !brief));
  const { columns, cells } = isBlank && whole.columns.length < last ? layOut(false) : whole;
  const positionsOf = (/** @type {Row} */ { node, isSeen }) => [
    ...(node.up && isSeen ? [`${commitName(info)} ${node.commit}`] : []),
    ...progress.pointers
      .filter((pointer) => pointer.node === node.id)
      .map(({ key, index }) => `${variableName(key)} ${index}`),
  ];
  return {
    corner: info.protocol.slots ? info.protocol.index : "index", // the feed's word for it
    columns,
    values,
    rows: rows.map((row, n) => ({
      ...headOf(row, positionsOf(row), input),
      cells: cells[n],
      values: texts[n],
    })),
  };
}

/**
 * Returns as many columns as fit, with each row's cells. A column is as wide as its widest cell.
 * @param {Row[]} rows
 * @param {number} last the highest index to show
 * @param {number} room in pixels
 * @param {Input} input
 * @param {(row: Row, columns: Column[]) => GridCell[]} cellsIn
 */
function fitColumns(rows, last, room, { start = null, size }, cellsIn) {
  const difference = firstDifference(rows);
  const layOut = (/** @type {number} */ count, /** @type {Row[]} */ some) => {
    const spans = columnsOf(last, count, difference, start);
    const titles = spans.map(({ from, to }) => (from === to ? `${from}` : `${from}–${to}`));
    const cells = some.map((row) => cellsIn(row, spans));
    return { spans, titles, cells, needed: columnWidths(titles, cells, size, room) };
  };
  // Whatever doesn't fit for one row can't fit for all, so the longest log rules out most counts cheaply.
  const longest = rows.reduce((a, b) => (b.cells.size > a.cells.size ? b : a));
  let count = MAX_COLUMNS;
  while (count > MIN_COLUMNS && sum(layOut(count, [longest]).needed) > room) count -= 1;
  let layout = layOut(count, rows);
  while (count > MIN_COLUMNS && sum(layout.needed) > room) {
    count -= 1;
    layout = layOut(count, rows);
  }
  const { spans, titles, cells, needed } = layout;
  const widths = fitInto(needed, room);
  return { cells, columns: spans.map((span, n) => ({ ...span, title: titles[n], width: widths[n] })) };
}

/**
 * Returns the grid for a protocol that decides one value.
 * @param {Row[]} rows
 * @param {Input} input
 * @returns {Omit<Grid, "legend">}
 */
function proposalGrid(rows, input) {
  const titles = proposalTitles(input);
  const width = Math.floor((input.width - NAMES_WIDTH) / titles.length);
  return {
    corner: "",
    columns: titles.map((title) => ({ from: 1, to: 1, title, width })),
    values: [],
    rows: rows.map((row) => ({ ...headOf(row, [], input), cells: proposalCells(row, input), values: [] })),
  };
}

/**
 * Returns the name of the position up to which a server knows its log to be committed.
 * @param {Pick<Info, "protocol">} info
 */
export function commitName({ protocol }) {
  return protocol.slots ? "learned prefix" : "commit index";
}

/**
 * @param {Row} row
 * @param {string[]} positions
 * @param {Input} input
 * @returns {Omit<GridRow, "cells" | "values">}
 */
function headOf({ node, startsSide, isSeen }, positions, { frame, info }) {
  const head = (/** @type {GridRow["badge"]} */ badge, /** @type {string} */ role) => ({
    name: node.name,
    badge,
    startsSide,
    description: [role, ...positions].join(", "),
  });
  const role = node.role.toLowerCase();
  if (!isSeen) return head("", "role unknown");
  if (!node.up) return head("down", "crashed");
  if (node.kind !== "leading") return head("", role);
  if (!termsOf(frame).stale.has(node.name)) return head("leader", role);
  return head("stale", decidesOneValue(info) ? role : "stale leader");
}
