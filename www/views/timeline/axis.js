// Draws the axis below the timeline.

import { SIZES } from "../../ui/colour.js";
import { formatPosition } from "../../ui/format.js";
import { textWidth } from "../draw/labels.js";
import { line } from "../draw/strokes.js";
import { xOf } from "./view.js";

/** @import { Stroke } from "../draw/strokes.js" */
/** @import { Chart } from "./diagram.js" */

/** The font size of all text on the lanes, in pixels. */
export const [SIZE] = SIZES.small;
const MINUTE = 60_000;
const HOUR = 3_600_000;
const TIME_STEPS = [
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000],
  ...[1, 2, 5, 10, 30].map((minutes) => minutes * MINUTE),
  ...[1, 3, 6, 12, 24, 72, 168].map((hours) => hours * HOUR),
].map((ms) => ms * 1000);
const COUNT_STEPS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 5000, 20_000, 100_000];

/**
 * Returns the playhead's label, with its position and half its width.
 * @param {Chart} chart
 */
export function playheadWords(chart) {
  const text = formatPosition(chart.scale, chart.at);
  const half = textWidth(text, SIZE) / 2;
  return { text, half, x: Math.max(half, Math.min(chart.width - half, xOf(chart, chart.at))) };
}

const WORD = { kind: /** @type {const} */ ("text"), size: SIZE, align: /** @type {const} */ ("center") };

/**
 * Returns the smallest round interval that is at least `minimum`.
 * @param {Chart["scale"]} scale
 * @param {number} minimum
 */
function stepOf(scale, minimum) {
  return (scale === "time" ? TIME_STEPS : COUNT_STEPS).find((size) => size >= minimum) ?? Math.ceil(minimum);
}

/**
 * Draws the grid lines and their labels, skipping labels that are too close to the playhead's.
 * @param {Chart} chart
 * @param {number} bottom
 * @returns {Stroke[]}
 */
export function axisStrokes(chart, bottom) {
  const { from, to, width, scale } = chart;
  const step = stepOf(scale, ((to - from) / width) * 92);
  const now = playheadWords(chart);

  /** @type {Stroke[]} */
  const strokes = [];
  for (let value = Math.ceil(from / step) * step; value <= to; value += step) {
    const x = xOf(chart, value);
    strokes.push(line(x, 20, x, bottom + 4, { colour: "line", width: 1 }));

    const text = formatPosition(scale, value);
    const half = textWidth(text, SIZE) / 2;
    const isFree = text !== now.text && Math.abs(x - now.x) > half + now.half + 8;
    if (isFree && x + half < width)
      strokes.push({ ...WORD, x: Math.max(x, half), y: bottom + 17, text, colour: "dim" });
  }

  return strokes;
}
