// Decodes the typed arrays of a timeline window into rows.

import { WIDTHS } from "../../engine/window-format.js";

/** @import { TimelineWindow } from "../../engine/types" */

/** A leader's role number. */
export const LEADING = 2;
/** The flag of a crashed server. */
export const DOWN = 1;
/** In a real cluster's logs, the flag that marks the end of a server's log. */
export const LOG_ENDS = 8;

/**
 * Caches the rows of each array, since many frames draw the same one.
 * @type {WeakMap<Float64Array, number[][]>}
 */
const known = new WeakMap();

/**
 * @param {Float64Array} array
 * @param {number} width
 * @returns {number[][]}
 */
export function rows(array, width) {
  const length = Math.floor(array.length / width);
  const all =
    known.get(array) ?? Array.from({ length }, (_, n) => [...array.subarray(n * width, (n + 1) * width)]);
  known.set(array, all);
  return all;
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
    const [lane, from, to, term, role, flags, owner] = row;
    const isOpen = lastRows.get(lane) === row && to >= end;
    const isDown = (flags & DOWN) > 0;
    const leads = role === LEADING && !isDown;
    const until = isOpen ? Math.max(to, now) : to;
    return { lane, from, to: until, term, owner, flags, isDown, leads };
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
