// Detects what hasn't changed since the log grid was last drawn, because most events leave the logs as they are.

import { isEqual } from "../draw/equal.js";
import { haveSameLogs } from "./model.js";

/** @import { GridRow, Input } from "./model.js" */

/**
 * Replaces the rows and cells that haven't changed with their previous objects, so that the template skips them.
 * @param {GridRow[]} rows
 * @param {GridRow[]} before
 */
export function reuseUnchanged(rows, before) {
  for (const [n, old] of before.slice(0, rows.length).entries()) {
    rows[n].cells = rows[n].cells.map((cell, column) => {
      const same = cell.index ? old.cells.find(({ index }) => index === cell.index) : old.cells[column];
      return same && isEqual(same, cell) ? same : cell;
    });
    if (isEqual(rows[n], old)) rows[n] = old;
  }
}

/**
 * True if two inputs describe the same grid. This is much cheaper than building the grid.
 * @param {Input} a
 * @param {Input} b
 */
export function isSameInput(a, b) {
  const settings = (/** @type {Input} */ { frame, info, losses, ...others }) => [others, [...losses]];
  return (
    a.info === b.info &&
    haveSameLogs(a.frame, b.frame, Boolean(a.seenAs)) &&
    isEqual(settings(a), settings(b))
  );
}
