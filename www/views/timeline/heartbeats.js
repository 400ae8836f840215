// Draws heartbeats and other routine messages, which are too numerous to show individually. Each round
// becomes a small comb on its sender's lane, and expands into messages near the pointer.

import { MESSAGE, WIDTHS } from "../../engine/window-format.js";
import { SmallCache } from "../draw/small-cache.js";
import { line } from "../draw/strokes.js";
import { xOf, yOf } from "./view.js";
import { rows } from "./window.js";

/** @import { Stroke } from "../draw/strokes.js" */
/** @import { Chart } from "./diagram.js" */

/** Routine messages within this many pixels of the pointer are drawn individually. */
const EXPAND_DISTANCE = 60;
const TOOTH = { colour: "dim", width: 1, alpha: 0.65 };
/** An upper bound on the number of lanes. */
const MAX_LANES = 64;

/**
 * @param {Chart} chart
 * @returns {Stroke[]}
 */
export function heartbeatStrokes(chart) {
  const { comb, messages } = chart.window;
  const combs = [...rows(comb, WIDTHS.comb), ...roundsOf(rows(messages, WIDTHS.messages), chart)];
  return combs.flatMap((row) => combStrokes(row, chart));
}

/**
 * Whether a message is folded into a comb. Routine messages are, unless they are lost or near the pointer.
 * @param {number[]} row
 * @param {Chart} chart
 */
export function isFolded([, , , sent, ended, flags], chart) {
  if (!(flags & MESSAGE.routine) || flags & MESSAGE.lost) return false;
  const { hover } = chart;
  if (hover == null) return true;
  const near = (/** @type {number} */ at) => Math.abs(xOf(chart, at) - hover) < EXPAND_DISTANCE;
  return !(near(sent) || near(ended));
}

/**
 * Caches the rounds for each list of messages, for use while the pointer is off the timeline.
 * @type {SmallCache<number[][], number[][]>}
 */
const foldedRounds = new SmallCache(4);

/**
 * Returns the rounds of routine messages as `[lane, time, count]`, ignoring replies.
 * @param {number[][]} messages
 * @param {Chart} chart
 */
function roundsOf(messages, chart) {
  const fresh = () => roundsAmong(messages.filter((message) => isFolded(message, chart)));
  return chart.hover == null ? foldedRounds.get(messages, fresh) : fresh();
}

/** @param {number[][]} messages */
function roundsAmong(messages) {
  /** @type {Map<number, number[]>} */
  const rounds = new Map();
  for (const [, lane, , sent, , flags] of messages) {
    if (flags & MESSAGE.reply) continue;
    const key = sent * MAX_LANES + lane;
    const [, , count = 0] = rounds.get(key) ?? [];
    rounds.set(key, [lane, sent, count + 1]);
  }
  return [...rounds.values()];
}

/**
 * Draws a comb with up to three teeth.
 * @param {number[]} row
 * @param {Chart} chart
 * @returns {Stroke[]}
 */
function combStrokes([lane, at, count], chart) {
  const x = xOf(chart, at);
  const y = yOf(chart, lane) + chart.row * 0.24;
  const teeth = Math.min(3, Math.max(1, count));
  return Array.from({ length: teeth }, (_, n) => line(x + (n - 1) * 3, y, x + (n - 1) * 3, y + 5, TOOTH));
}
