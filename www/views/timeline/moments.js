// The axis of the timeline by server. The latest moments of a run are spaced evenly rather than to scale, so that their
// labels don't overlap.

import { answerText } from "../../ui/format.js";
import { LOG_ENDS, lanesOf } from "./window.js";

/** @import { Player } from "../player/player.js" */

/** @typedef {{ at: number, lane?: number, text: string, isFailure: boolean }} Milestone */

/** The number of moments whose labels fit. */
const MAX_MOMENTS = 5;
/** The position of the first moment and the distance between moments, as fractions of the width. */
const FIRST = 0.12;
const STEP = 0.18;
/** The share of a step that the time after the last moment can fill. */
const TAIL = 0.8;
/** The number of halvings that find a time to well within a microsecond. */
const BISECTIONS = 40;
/**
 * How long the playhead takes to cover most of the distance to the next position, in microseconds or steps.
 */
export const PACE = { time: 300_000, steps: 5 };

/**
 * Returns the latest moments worth labelling: new leaders, crashes, saved writes and false replies.
 * @param {Pick<Player, "window" | "frame" | "info" | "playhead">} player
 * @returns {Milestone[]}
 */
export function momentsOf({ window, frame, info, playhead = 0 }) {
  if (!window || !frame || !info) return [];

  const wrong = frame.harm?.falseAnswers ?? [];
  const answers = window.ops.flatMap((op) => {
    const isFailure = wrong.some(({ client, seq }) => client === `c${op.client}` && seq === op.seq);
    const counts = isFailure || (op.outcome === "ok" && op.kind === "set");
    // The engine may have computed a reply that playback hasn't reached yet.
    if (!counts || op.to === null || op.to > Math.max(window.to, playhead)) return [];
    return [{ at: op.to, text: answerText(op), isFailure }];
  });

  /** @type {Map<number, string>} */
  const last = new Map();
  // Logs from a real cluster have no seed, and their servers are often shut down on purpose.
  const stops = info.seed === "" ? "stops" : "crashes";
  const turns = lanesOf(window).flatMap(({ lane, from, flags, leads, isDown }) => {
    const text = flags & LOG_ENDS ? "log ends" : isDown ? stops : leads ? info.protocol.leads : "";
    const isNew = text !== last.get(lane);
    last.set(lane, text);
    const name = info.labels?.[lane] ?? `n${lane + 1}`;
    return text && isNew ? [{ at: from, lane, text: `${name} ${text}`, isFailure: isDown }] : [];
  });

  return [...answers, ...turns].sort((a, b) => a.at - b.at).slice(-MAX_MOMENTS);
}

/**
 * Returns the position of a moment as a fraction of the width.
 * @param {number} n its index
 */
export const fractionOfMoment = (n) => FIRST + STEP * n;

/**
 * Returns the position of a time as a fraction of the width. The axis is linear between two moments, and from
 * the last moment to `end`, so a bar that ended long ago stops visibly short of the playhead.
 * @param {Milestone[]} moments
 * @param {number} at
 * @param {number} pace
 * @param {number} end how far the run has been played
 */
export function positionOf(moments, at, pace, end) {
  const next = moments.findIndex((moment) => moment.at > at);
  const before = next < 0 ? moments.length - 1 : next - 1;
  const [from, start] = before < 0 ? [0, 0] : [moments[before].at, fractionOfMoment(before)];
  if (next >= 0) return start + ((before < 0 ? FIRST : STEP) * (at - from)) / (moments[next].at - from);

  const elapsed = Math.max(at, end) - from;
  if (elapsed <= 0) return start;
  const width = (before < 0 ? FIRST : STEP * TAIL) * (1 - Math.exp(-elapsed / pace));
  return start + (width * (at - from)) / elapsed;
}

/**
 * Returns the time at a position on the axis, but no later than `latest`.
 * @param {Milestone[]} moments
 * @param {number} place
 * @param {number} pace
 * @param {number} latest
 */
export function timeAt(moments, place, pace, latest) {
  let low = 0;
  let high = latest;
  for (let n = 0; n < BISECTIONS; n += 1) {
    const middle = (low + high) / 2;
    if (positionOf(moments, middle, pace, latest) < place) low = middle;
    else high = middle;
  }
  return high;
}
