// Arranges the ring and the logs in a lesson, a figure or an export. Only the run as a whole, the chosen parts and the
// size decide, so nothing moves between its steps.

import { SIZES } from "../../ui/colour.js";
import { neededWidth, wholeStateWidth } from "./reserve.js";

/**
 * @typedef {object} Needs
 * @property {boolean} servers true to show the ring of servers, if it fits
 * @property {boolean} logs true to show the log grid
 * @property {number} logsWidth the width at which the logs need no folds, in pixels
 * @property {number} stateWidth the further width for the state machines, if the story is about them
 * @property {number} rows the number of servers
 */

/**
 * @typedef {object} PictureLayout
 * @property {"ring" | "logs" | "beside" | "stacked"} arrangement
 * @property {number} logsWidth the width of logs that are beside the ring, in pixels
 * @property {number} pitch the greatest height of a row of the log grid, in pixels
 * @property {boolean} hasLegend
 */

/**
 * The sizes that a picture's parts should have, in pixels.
 * @typedef {object} Sizes
 * @property {{ width: number, roomy: number, usual: number, tight: number }} ring the width that it needs next to the
 *   logs, and the height that it needs above rows of each pitch
 * @property {{ roomy: number, usual: number, tight: number, beside: number, alone: number }} pitch
 * @property {{ width: number, share: number, maxHeight: number }} beside logs next to the ring get at least this width
 *   and this share of the picture. A higher picture stacks them instead
 */

/** @type {Sizes} */
const FIGURE = {
  ring: { width: 300, roomy: 300, usual: 150, tight: 140 },
  pitch: { roomy: 30, usual: 22, tight: 18, beside: 46, alone: 46 },
  beside: { width: 244, share: 0.38, maxHeight: Number.POSITIVE_INFINITY },
};
/** The margins of the log grid, and the heights of its column titles and of its legend. In pixels. */
const MARGINS = 20;
const HEAD = 24;
const LEGEND = 62;

/**
 * Measures the logs of a run, which needs no particular width unless it has a story.
 * @param {import("./survey.js").Survey | null} survey
 * @param {import("../../engine/types").Info} info
 * @returns {Omit<Needs, "servers" | "logs">}
 */
export function logNeedsOf(survey, info) {
  const steps = survey?.steps ?? [];
  const rows = Math.max(info.servers, ...steps.map(({ frame }) => frame.nodes.length));
  if (!survey?.hasLogs || info.comparison) return { logsWidth: 0, stateWidth: 0, rows };

  const [size] = SIZES.small;
  const stateWidth = survey.isAboutState ? wholeStateWidth(steps, size) : 0;
  return { logsWidth: neededWidth(steps, { info, size }), stateWidth, rows };
}

/**
 * @param {Needs} needs
 * @param {{ width: number, height: number }} box the size of the picture
 * @param {Sizes} [sizes]
 * @returns {PictureLayout}
 */
export function pictureLayout(needs, { width, height }, { ring, pitch, beside } = FIGURE) {
  const { servers, logs, logsWidth, stateWidth, rows } = needs;
  const hasLegend = height - HEAD - LEGEND >= rows * pitch.usual;
  /** @type {PictureLayout} */
  const alone = { arrangement: "logs", logsWidth: width, pitch: pitch.alone, hasLegend };
  if (!logs) return { ...alone, arrangement: "ring" };
  if (!servers) return alone;

  const spare = width - ring.width - MARGINS;
  const content = logsWidth + stateWidth <= spare ? logsWidth + stateWidth : logsWidth;
  const wanted = Math.max(beside.width, content, Math.min(spare, Math.round(width * beside.share) - MARGINS));
  const isWide = spare >= beside.width && width > height * 1.2 && height < beside.maxHeight;
  /** @type {PictureLayout} */
  const sideBySide = {
    arrangement: "beside",
    logsWidth: Math.min(wanted, spare),
    pitch: pitch.beside,
    hasLegend,
  };
  if (isWide && wanted <= spare) return sideBySide;

  /** @type {(size: "roomy" | "usual" | "tight") => PictureLayout | null} */
  const stacked = (size) => {
    const above = height - HEAD - rows * pitch[size];
    const hasLegend = size === "roomy" && above - LEGEND >= FIGURE.ring.roomy;
    return above < ring[size] ? null : { ...alone, arrangement: "stacked", pitch: pitch[size], hasLegend };
  };
  return stacked("roomy") ?? stacked("usual") ?? (isWide ? sideBySide : (stacked("tight") ?? alone));
}
