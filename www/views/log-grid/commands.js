// Shortens the log grid's commands and states to their columns, so that different ones still look different.

import { textWidth } from "../draw/labels.js";
import { shortened } from "../draw/shorten.js";
import { CELL_GAP, cellWidth } from "./widths.js";

/** @import { GridCell } from "./cells.js" */
/** @import { Grid, Input } from "./model.js" */
/** @import { Row } from "./rows.js" */

/** A command of up to this many characters is never shortened to make room for another column. */
const MAX_WHOLE = 10;
/** A command may take this much of its cell's padding before it is shortened, in pixels. */
const SLACK = 2;
/** Matches the start of a word, unless too little follows it. */
const WORD_START = /\b\w(?=..)/g;

/**
 * Returns the commands that a grid can show, without duplicates.
 * @param {Row[]} rows
 * @param {Input["losses"]} losses
 */
export function commandsOf(rows, losses) {
  const held = rows.flatMap(({ cells, accepted }) => [...cells.values(), ...(accepted ? [accepted] : [])]);
  const lost = [...losses.values()].flatMap(({ cells }) => cells);
  return [...new Set([...held, ...lost].map(({ chip }) => chip))];
}

/**
 * Returns the least that a command needs room for: its last words, from the one that sets it apart, as in `…42=alice`.
 * @param {string} command
 * @param {string[]} commands
 */
export function briefOf(command, commands) {
  if (command.length <= MAX_WHOLE) return command;

  const longest = command.slice(1 - MAX_WHOLE);
  const endings = [...longest.matchAll(WORD_START)].map(({ index }) => longest.slice(index));
  const isOwn = (/** @type {string} */ ending) =>
    commands.every((other) => other === command || !other.endsWith(ending));
  return `…${endings.findLast(isOwn) ?? longest}`;
}

/**
 * Shortens the commands and values that are wider than their columns.
 * @param {Pick<Grid, "rows" | "columns" | "values">} grid
 * @param {string[]} commands
 * @param {number} size the font size
 */
export function shortenTexts({ rows, columns, values }, commands, size) {
  for (const { cells } of rows) {
    // Only a snapshot spans several columns, and it comes first.
    const skipped = columns.length - cells.length;
    for (const [n, cell] of cells.entries()) {
      const excess = cellWidth(cell, size) - columns[n + skipped].width;
      if (excess > SLACK && isCommand(cell))
        cell.text = shortened(cell.text, textWidth(cell.text, size) - excess, size, commands);
    }
  }

  for (const [n, { width }] of values.entries()) {
    const labels = rows.map((row) => row.values[n].label);
    for (const row of rows)
      row.values[n].text = shortened(row.values[n].label, width - CELL_GAP, size, labels);
  }
}

/** @param {GridCell} cell */
const isCommand = ({ kind, flags }) => kind === "entry" && !flags?.includes("plain");
