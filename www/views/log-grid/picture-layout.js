// Arranges the picture of a figure, and of its exports. Only the run as a whole, the chosen parts and the size
// decide, so nothing moves between its steps.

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

/** The space that a ring needs next to the logs, and above them. In pixels, like all sizes here. */
const RING = { width: 300, height: 150, minHeight: 140 };
/** Logs next to the ring are at least this wide, which their legend needs, and otherwise take this share. */
const BESIDE = { width: 244, share: 0.38 };
/** The margins of the log grid, and the heights of its column titles and of its legend. */
const MARGINS = 20;
const HEAD = 24;
const LEGEND = 62;
const PITCH = { tight: 18, usual: 22, roomy: 30, free: 46 };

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
 * @returns {PictureLayout}
 */
export function pictureLayout({ servers, logs, logsWidth, stateWidth, rows }, { width, height }) {
  const hasLegend = height - HEAD - LEGEND >= rows * PITCH.usual;
  /** @type {PictureLayout} */
  const alone = { arrangement: "logs", logsWidth: width, pitch: PITCH.free, hasLegend };
  if (!logs) return { ...alone, arrangement: "ring" };
  if (!servers) return alone;

  const spare = width - RING.width - MARGINS;
  const content = logsWidth + stateWidth <= spare ? logsWidth + stateWidth : logsWidth;
  const wanted = Math.max(BESIDE.width, content, Math.round(width * BESIDE.share) - MARGINS);
  const isWide = spare >= BESIDE.width && width > height * 1.2;
  if (isWide && wanted <= spare) return { ...alone, arrangement: "beside", logsWidth: wanted };

  const ringAbove = (/** @type {number} */ pitch) => height - HEAD - rows * pitch;
  const stacked = (/** @type {number} */ pitch) => ({
    ...alone,
    arrangement: /** @type {const} */ ("stacked"),
    pitch,
    hasLegend: ringAbove(pitch) - LEGEND >= 2 * RING.height,
  });
  if (ringAbove(PITCH.roomy) >= 2 * RING.height) return stacked(PITCH.roomy);
  if (ringAbove(PITCH.usual) >= RING.height) return stacked(PITCH.usual);

  if (isWide) return { ...alone, arrangement: "beside", logsWidth: spare };
  return ringAbove(PITCH.tight) >= RING.minHeight ? stacked(PITCH.tight) : alone;
}
