// Decodes the typed arrays of a timeline window into rows.

import { WIDTHS } from "../../engine/window-format.js";
import { isEqual } from "../draw/equal.js";
import { SmallCache } from "../draw/small-cache.js";

/** @import { TimelineWindow } from "../../engine/types" */

/** The role numbers of a server that is trying to become leader, and of a leader. */
export const SEEKING = 1;
export const LEADING = 2;
/** The flags of a crashed server and of a paused one. */
export const DOWN = 1;
export const PAUSED = 2;
/** In a real cluster's logs, the flags of a crash without a timestamp, and of the end of a server's log. */
export const UNDATED = 4;
export const LOG_ENDS = 8;

/**
 * Caches the rows of recent arrays, since many frames draw the same ones.
 * @type {SmallCache<Float64Array, number[][]>}
 */
const known = new SmallCache(16);

/**
 * @param {Float64Array} array
 * @param {number} width
 * @returns {number[][]}
 */
export function rows(array, width) {
  /**
   * @param {unknown} _
   * @param {number} n
   */
  const row = (_, n) => [...array.subarray(n * width, (n + 1) * width)];
  return known.get(array, () => Array.from({ length: Math.floor(array.length / width) }, row));
}

/**
 * Returns the segments of a window's lanes. The last segment of each lane is still open, so it extends to
 * `now`. All others keep their end, even one that ends exactly at the edge of the window.
 * @param {Pick<TimelineWindow, "lanes" | "to">} window
 * @param {number} [now]
 */
export function lanesOf({ lanes, to: end }, now = end) {
  const all = rows(lanes, WIDTHS.lanes);
  /** @type {Map<number, number[]>} */
  const lastRows = new Map();
  for (const row of all) {
    const [lane] = row;
    lastRows.set(lane, row);
  }

  return all.map((row) => {
    const [lane, from, to, term, role, flags, owner, colour] = row;
    const isOpen = lastRows.get(lane) === row && to >= end;
    const isDown = (flags & DOWN) > 0;
    const leads = role === LEADING && !isDown;
    const until = isOpen ? Math.max(to, now) : to;
    return { lane, from, to: until, term, owner, role, flags, colour, isOpen, isDown, leads };
  });
}

/**
 * Returns a number that orders terms. Paxos ballots of the same round are ordered by their owner.
 * @param {{ term: number, owner: number }} segment
 */
export function rankOf({ term, owner }) {
  return term * 256 + owner;
}

/**
 * Formats a term as the engine does: `3`, or `3.1` for a ballot owned by n1.
 * @param {number} number
 * @param {number} owner 0 if it has none
 */
export function termText(number, owner) {
  return owner ? `${number}.${owner}` : String(number);
}

/** The arrays of a window that affect what is drawn. */
const NUMBERS = /** @type {const} */ (["lanes", "messages", "marks", "comb"]);

/**
 * Whether two windows would be drawn identically.
 * @param {TimelineWindow | null} a
 * @param {TimelineWindow} b
 */
export function sameWindow(a, b) {
  if (!a || a === b) return a === b;
  const same = a.from === b.from && a.to === b.to && NUMBERS.every((name) => sameNumbers(a[name], b[name]));
  return same && isEqual(a.ops, b.ops) && isEqual(a.actions, b.actions);
}

/**
 * @param {Float64Array} a
 * @param {Float64Array} b
 */
function sameNumbers(a, b) {
  return a.length === b.length && a.every((value, n) => value === b[n]);
}
