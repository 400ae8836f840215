// Turns part of a run into a sequence for the message diagram of a figure. An election's messages take a twentieth of
// the time that leads up to it, so this axis has no clock. Each event that the diagram shows gets one slot instead.

import { MESSAGE, WIDTHS } from "../../engine/window-format.js";
import { isAboutHeartbeats } from "../stage/quiet.js";
import { rows } from "./window.js";

/** @import { TimelineWindow } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */

/**
 * @typedef {object} Sequence
 * @property {TimelineWindow} window counted in events, and without routine messages
 * @property {number[]} slots the positions of the events that have a slot, in order
 */

/** @typedef {{ position: number, caption: string }} Stop a step of a story, or the moment on screen */

/** How many events before the first stop a sequence goes back. */
const HISTORY = 400;
/** A width at which the engine doesn't merge messages. */
const PIXELS = 10_000;

/**
 * Fetches the sequence that leads through some stops, all of which the engine must have reached.
 * @param {{ all: (calls: Call[]) => Promise<unknown[]> }} engine
 * @param {Stop[]} stops in order
 * @returns {Promise<Sequence>}
 */
export async function sequenceOf(engine, stops) {
  const positions = stops.map(({ position }) => position);
  const [from, to] = [Math.max(0, Math.min(...positions) - HISTORY), Math.max(1, ...positions)];
  const [whole] = /** @type {TimelineWindow[]} */ (
    await engine.all([["window", [from, to, PIXELS, "steps"]]])
  );

  const messages = shownMessages(rows(whole.messages, WIDTHS.messages), stops);
  const events = [
    ...positions,
    ...messages.flatMap(([, , , sent, ended]) => [sent, ended]),
    ...rows(whole.lanes, WIDTHS.lanes).map(([, start]) => start),
    ...whole.actions.map(({ position }) => position),
  ];
  const slots = [...new Set(events)].filter((at) => at >= from && at <= to).sort((a, b) => a - b);
  return {
    window: { ...whole, messages: Float64Array.from(messages.flat()), comb: new Float64Array() },
    slots,
  };
}

/**
 * Leaves out the routine messages, except for one that arrives at a stop, and the last round before a stop that
 * is about them.
 * @param {number[][]} messages
 * @param {Stop[]} stops
 */
function shownMessages(messages, stops) {
  const rounds = messages
    .filter(([, , , , , flags]) => flags & MESSAGE.routine && !(flags & MESSAGE.reply))
    .map(([, , , sent]) => sent);
  const wanted = stops
    .filter(({ caption }) => isAboutHeartbeats(caption))
    .map(({ position }) => ({ from: Math.max(...rounds.filter((sent) => sent <= position)), to: position }));

  return messages.flatMap((row) => {
    const [, , , sent, ended, flags] = row;
    const isSubject = !(flags & MESSAGE.inFlight) && stops.some(({ position }) => position === ended);
    const isShown =
      !(flags & MESSAGE.routine) || isSubject || wanted.some(({ from, to }) => sent >= from && sent <= to);
    return isShown ? [row.with(5, flags & ~MESSAGE.routine)] : [];
  });
}

/**
 * Returns what has happened in a sequence up to a position, counted in slots. Its `to` is half a slot after that.
 * @param {Sequence} sequence
 * @param {number} position
 * @returns {TimelineWindow}
 */
export function windowAt({ window, slots }, position) {
  /** An event without a slot shares the previous one's. */
  const slotOf = (/** @type {number} */ at) => slots.findLastIndex((slot) => slot <= at);
  const now = slotOf(position) + 0.5;
  /** @type {(name: "lanes" | "messages" | "marks", start: number, move: (row: number[]) => number[]) => Float64Array} */
  const past = (name, start, move) =>
    Float64Array.from(
      rows(window[name], WIDTHS[name]).flatMap((row) => (row[start] <= position ? move(row) : [])),
    );

  return {
    ...window,
    to: now,
    known: now,
    lanes: past("lanes", 1, ([lane, from, to, ...rest]) => {
      const isOpen = to > position || to >= window.to;
      return [lane, slotOf(from), isOpen ? now : slotOf(to), ...rest];
    }),
    messages: past("messages", 3, (row) => row.with(3, slotOf(row[3])).with(4, slotOf(row[4]))),
    marks: past("marks", 1, (row) => row.with(1, slotOf(row[1]))),
    ops: window.ops
      .filter(({ from }) => from <= position)
      .map((op) => ({
        ...op,
        from: slotOf(op.from),
        to: op.to === null || op.to > position ? null : slotOf(op.to),
      })),
    actions: window.actions
      .filter((action) => action.position <= position)
      .map((action) => ({ ...action, position: slotOf(action.position) })),
  };
}
