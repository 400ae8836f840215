// Converts between timeline coordinates (times and lanes) and pixels.

/** @import { Player } from "../player/player.js" */
/** @import { Chart } from "./diagram.js" */

/**
 * Returns the y coordinate of the bottom of the last lane.
 * @param {Chart} chart
 */
export function bottomOf({ top, row, info }) {
  return top + (info.servers + info.clients) * row;
}

/**
 * Returns the x coordinate of a time or step.
 * @param {Chart} chart
 * @param {number} at
 */
export function xOf({ from, to, width }, at) {
  return ((at - from) / (to - from)) * width;
}

/**
 * Returns the playhead's position. On the step scale it is between two events, so that it doesn't hide the
 * last one.
 * @param {Chart["scale"]} scale
 * @param {number} cursor
 */
function playheadAt(scale, cursor) {
  return scale === "steps" ? cursor + 0.5 : cursor;
}

/**
 * Returns the y coordinate of the middle of a lane.
 * @param {Chart} chart
 * @param {number} lane
 */
export function yOf({ top, row }, lane) {
  return top + (lane + 0.5) * row;
}

/**
 * Returns the chart to draw, or null if there is none. Its left edge is rounded to a device pixel, so that
 * smaller movements don't cause a repaint.
 * @param {Player | null} player
 * @param {Pick<Chart, "width" | "top" | "row">} size
 */
export function chartOf(player, size) {
  if (!player?.diagram || !player.info || size.width < 20) return null;
  const { diagram: window, info, view, cursor, scale } = player;
  const at = playheadAt(scale, cursor);
  const pixel = view.span / size.width / (globalThis.devicePixelRatio || 1);
  const from = Math.round(view.from / pixel) * pixel;
  /** The playhead's position in device pixels. */
  const edge = Math.round((at - from) / pixel);
  const wrong = player.frame?.harm?.falseAnswers ?? [];
  return { ...size, window, info, from, to: from + view.span, at, scale, edge, wrong };
}
