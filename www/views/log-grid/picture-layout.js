// Arranges the ring and the logs in a lesson, a figure or an export. Only the run as a whole, the chosen parts and the
// size decide, so nothing moves between its steps.

import { SIZES } from "../../ui/colour.js";
import { neededWidth, wholeStateWidth } from "./reserve.js";

/** @typedef {{ width: number, height: number }} Box the size of the picture, in pixels */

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
/** Stacked logs only get a legend if that leaves the ring this high, in pixels. */
const MIN_RING_ABOVE_LEGEND = 300;
/** The logs can go next to the ring if the picture's width exceeds its height by this factor. */
const WIDE = 1.2;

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
  // A column that a caption refers to is needed as much as the entries are.
  const needed = survey.namesState ? stateWidth : 0;
  return { logsWidth: neededWidth(steps, { info, size }) + needed, stateWidth: stateWidth - needed, rows };
}

/**
 * Returns the first arrangement that fits. The ring is only left out if none of them does.
 * @param {Needs} needs
 * @param {Box} box
 * @param {Sizes} [sizes]
 * @returns {PictureLayout}
 */
export function pictureLayout(needs, box, sizes = FIGURE) {
  const hasLegend = box.height - HEAD - LEGEND >= needs.rows * sizes.pitch.usual;
  /** @type {PictureLayout} */
  const alone = { arrangement: "logs", logsWidth: box.width, pitch: sizes.pitch.alone, hasLegend };
  if (!needs.logs) return { ...alone, arrangement: "ring" };
  if (!needs.servers) return alone;

  const { wanted, available } = widthsBesideRing(needs, box, sizes);
  const isWide =
    available >= sizes.beside.width && box.width > box.height * WIDE && box.height < sizes.beside.maxHeight;
  /** @type {(logsWidth: number) => PictureLayout | null} */
  const beside = (logsWidth) =>
    isWide && logsWidth <= available
      ? { arrangement: "beside", logsWidth, pitch: sizes.pitch.beside, hasLegend }
      : null;

  return (
    beside(wanted) ??
    stacked("roomy", needs, box, sizes) ??
    stacked("usual", needs, box, sizes) ??
    beside(available) ?? // the logs are folded to fit
    stacked("tight", needs, box, sizes) ??
    alone
  );
}

/**
 * Returns the width that the logs want next to the ring, and the width that the ring leaves them.
 * @param {Needs} needs
 * @param {Box} box
 * @param {Sizes} sizes
 */
function widthsBesideRing({ logsWidth, stateWidth }, { width }, { ring, beside }) {
  const available = width - ring.width - MARGINS;
  const content = logsWidth + stateWidth <= available ? logsWidth + stateWidth : logsWidth;
  const share = Math.min(available, Math.round(width * beside.share) - MARGINS);
  return { wanted: Math.max(beside.width, content, share), available };
}

/**
 * Puts the logs below the ring, or returns null if rows of this pitch leave the ring too little height.
 * @param {"roomy" | "usual" | "tight"} spacing
 * @param {Needs} needs
 * @param {Box} box
 * @param {Sizes} sizes
 * @returns {PictureLayout | null}
 */
function stacked(spacing, { rows }, { width, height }, { ring, pitch }) {
  const ringHeight = height - HEAD - rows * pitch[spacing];
  if (ringHeight < ring[spacing]) return null;

  const hasLegend = spacing === "roomy" && ringHeight - LEGEND >= MIN_RING_ABOVE_LEGEND;
  return { arrangement: "stacked", logsWidth: width, pitch: pitch[spacing], hasLegend };
}
