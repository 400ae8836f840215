// Draws the timeline's messages up to their current position, and shows where those in flight are heading.

import { MESSAGE, WIDTHS } from "../../engine/window-format.js";
import { hueName } from "../../ui/colour.js";
import { SmallCache } from "../draw/small-cache.js";
import { cross, line } from "../draw/strokes.js";
import { xOf, yOf } from "./view.js";
import { rows } from "./window.js";

/** @import { TimelineWindow } from "../../engine/types" */
/** @import { Stroke } from "../draw/strokes.js" */
/** @import { Chart } from "./diagram.js" */

const DASHES = { reply: [3, 3], ahead: [1.5, 4] };
/** How far to the right of the playhead a message ends if its arrival time is unknown, in pixels. */
const OPEN_END_LENGTH = 36;
/** With more messages in flight than this, their remaining paths aren't drawn. */
const MAX_REMAINING_PATHS = 24;

/** @type {SmallCache<TimelineWindow, { over: number[][], inFlight: number[][] }>} */
const parted = new SmallCache(4);

/**
 * Splits a window's messages into those that had ended when it was made and those still in flight.
 * @param {TimelineWindow} window
 */
export function messagesOf(window) {
  return parted.get(window, () => {
    /** @param {number[]} row */
    const isOver = ([, , , , ended, flags]) => ended <= window.to && !(flags & MESSAGE.inFlight);
    const all = rows(window.messages, WIDTHS.messages);
    return { over: all.filter(isOver), inFlight: all.filter((row) => !isOver(row)) };
  });
}

/**
 * Returns how far the run has been both computed and shown.
 * @param {Chart} chart
 */
function frontOf({ window, at }) {
  return Math.max(Math.min(window.to, window.known), at);
}

/**
 * Returns a message's start, current position and end. A lost message ends short of its recipient.
 * @param {number[]} row
 * @param {Chart} chart
 */
export function pathOf(row, chart) {
  const [, fromLane, toLane, sent, ended, flags] = row;
  const seen = xOf(chart, frontOf(chart));
  const x1 = xOf(chart, sent);
  const y1 = yOf(chart, fromLane);
  const lane = yOf(chart, toLane);
  const y3 = flags & MESSAGE.lost ? lane - Math.sign(lane - y1) * chart.row * 0.42 : lane;
  const isOpen = (flags & MESSAGE.inFlight) !== 0 && ended <= sent;
  const x3 = isOpen ? Math.max(x1, seen) + OPEN_END_LENGTH : xOf(chart, ended);

  const x2 = Math.min(x3, seen);
  const part = x2 < x3 ? Math.max(0, (x2 - x1) / (x3 - x1)) : 1;
  // A message that has reached its recipient may still be held there.
  const isOver = part === 1 && !(flags & MESSAGE.inFlight);
  return { x1, y1, x2, y2: y1 + (y3 - y1) * part, x3, y3, isOver };
}

/**
 * @param {number[]} row
 * @param {Chart} chart
 * @returns {Stroke[]}
 */
export function messageStrokes(row, chart) {
  const [, , , , , flags] = row;
  const { x1, y1, x2, y2, isOver } = pathOf(row, chart);
  const routine = (flags & MESSAGE.routine) !== 0;
  const colour = colourOf(row);
  const strokes = [
    line(x1, y1, x2, y2, {
      colour,
      width: routine ? 0.8 : 1.3,
      alpha: routine ? 0.4 : 0.95,
      dash: flags & MESSAGE.reply ? DASHES.reply : undefined,
    }),
  ];

  if (!isOver) return strokes;
  if (flags & MESSAGE.lost) return [...strokes, ...cross(x2, y2, routine ? 2.2 : 3.4, routine ? 0.55 : 1)];
  return routine ? strokes : [...strokes, { kind: "dot", x: x2, y: y2, r: 2, colour }];
}

/**
 * Returns the colour of a message's term, or grey for a refusal, so that a denied vote doesn't look like a
 * granted one.
 * @param {number[]} row
 */
function colourOf([, , , , , flags, hue]) {
  return flags & MESSAGE.refusal ? "dim" : hueName(hue);
}

/**
 * Draws the remaining paths of messages in flight as dotted lines to the right of the playhead. They are
 * hidden from a point of view, since no server knows about them.
 * @param {Chart} chart
 * @returns {Stroke[]}
 */
export function remainingPathStrokes(chart) {
  if (chart.pointOfView || chart.at < frontOf(chart)) return [];

  const flights = messagesOf(chart.window)
    .inFlight.filter(([, , , , , flags]) => !(flags & MESSAGE.routine))
    .map((row) => {
      const [, , , , , flags] = row;
      return { colour: colourOf(row), isLost: (flags & MESSAGE.lost) !== 0, ...pathOf(row, chart) };
    })
    .filter(({ x2, x3 }) => x2 < x3);
  if (flights.length > MAX_REMAINING_PATHS) return [];

  return flights.flatMap(({ colour, isLost, x2, y2, x3, y3 }) => [
    line(x3, y3, x2, y2, { colour, width: 1.3, alpha: 0.8, dash: DASHES.ahead }),
    ...(isLost ? [] : [{ kind: /** @type {const} */ ("dot"), x: x3, y: y3, r: 2.5, colour, hollow: true }]),
  ]);
}
