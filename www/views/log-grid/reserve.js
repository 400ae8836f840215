// Chooses the widths of the log grid's columns once for a whole story. If its logs fit at their longest, nothing is
// ever folded, and no column moves from one step to the next.

import { cellsOf } from "./cells.js";
import { singles } from "./folds.js";
import { pinsIn, stateOf } from "./model.js";
import { removalOf, usedColumns } from "./removed.js";
import { rowsOf } from "./rows.js";
import { columnWidths, MAX_COLUMNS, NAMES_WIDTH, sum, valueWidth } from "./widths.js";

/** @import { Input } from "./model.js" */

/**
 * A step of a story, as the grid will show it.
 * @typedef {Required<Pick<Input, "frame" | "losses" | "mentions">>} StepLogs
 */

/**
 * @typedef {object} Reserve
 * @property {number[]} widths the width of each index's column, in pixels
 * @property {number} stateWidth 0 if the story goes without the state column
 */

/** The width that a column grows to if there is room, as a multiple of the font size. */
const ROOMY_WIDTH = 4.6;

/**
 * Returns the widths for a story, or null if its logs have to be folded.
 * @param {StepLogs[]} steps
 * @param {Pick<Input, "info" | "width" | "size" | "names">} grid
 * @param {boolean} [wantsState] false to go without the state column even if there is room
 * @returns {Reserve | null}
 */
export function reserveFor(steps, grid, wantsState = true) {
  const { width, size, names = NAMES_WIDTH } = grid;
  const needs = needsOf(steps, grid);
  if (!needs) return null;

  const { withTerms, withoutTerms, notes, states, favourite } = needs;
  const withOneTerm = withoutTerms.with(favourite, withTerms[favourite]);
  const room = width - names;
  const choices = [
    { needed: withTerms, stateWidth: wantsState ? valueWidth(["state", ...states], grid) : 0, notes },
    { needed: withTerms, stateWidth: 0, notes },
    { needed: withOneTerm, stateWidth: 0, notes },
    { needed: withoutTerms, stateWidth: 0, notes },
    { needed: withoutTerms, stateWidth: 0, notes: notes.filter(({ isPinned }) => isPinned) },
  ];

  for (const { needed, stateWidth, notes } of choices)
    for (let minWidth = Math.floor(ROOMY_WIDTH * size); minWidth >= 0; minWidth -= 1) {
      const widths = needed.map((one) => Math.max(one, minWidth));
      const hasRoomForNotes = notes.every((note) => sum(widths.slice(0, note.after)) + note.width <= room);
      if (hasRoomForNotes && sum(widths) + stateWidth <= room) return { widths, stateWidth };
    }
  return null;
}

/**
 * Returns the narrowest grid in which a story needs no folds and its named entries show their terms, in pixels.
 * @param {StepLogs[]} steps
 * @param {Pick<Input, "info" | "size">} grid
 */
export function neededWidth(steps, grid) {
  const needs = needsOf(steps, grid);
  if (!needs) return Number.POSITIVE_INFINITY;

  const { withTerms, notes } = needs;
  const ends = notes.map(({ after, width }) => sum(withTerms.slice(0, after)) + width);
  return NAMES_WIDTH + Math.max(sum(withTerms), ...ends);
}

/**
 * Measures every step. Returns null if a log is longer than the grid can ever show.
 * @param {StepLogs[]} steps
 * @param {Pick<Input, "info" | "size">} grid
 */
function needsOf(steps, { info, size }) {
  const longest = Math.max(1, ...steps.map(({ frame }) => frame.log.last));
  if (longest > MAX_COLUMNS) return null;

  const spans = singles(1, longest);
  /** @type {number[][]} */
  const pinned = [];
  const rows = steps.flatMap((step) => {
    const all = rowsOf(step.frame, [], "");
    const pins = pinsIn(all, step);
    pinned.push(pins.indexes);
    const context = { ...step, info, size, width: 0, pins, pointers: [], isTerse: info.synthetic !== "" };
    return all.map((row) => ({
      cells: cellsOf(row, spans, context),
      tabbed: cellsOf(row, spans, context, () => true),
      removal: removalOf(row, context),
      state: stateOf(row),
    }));
  });

  const titles = spans.map(({ from }) => `${from}`);
  /** @param {"cells" | "tabbed"} form */
  const widthsOf = (form) =>
    columnWidths(
      titles,
      rows.map((row) => row[form]),
      size,
    );
  const timesNamed = spans.map(({ from }) => pinned.filter((indexes) => indexes.includes(from)).length);

  return {
    // The column that the story is most about.
    favourite: timesNamed.indexOf(Math.max(...timesNamed)),
    withTerms: widthsOf("tabbed"),
    withoutTerms: widthsOf("cells"),
    notes: rows.flatMap(({ cells, removal }) =>
      removal ? { after: usedColumns(cells), width: removal.short.width, isPinned: removal.isPinned } : [],
    ),
    states: rows.map(({ state }) => state),
  };
}
