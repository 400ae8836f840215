// Arranges a figure's picture. Only the run as a whole, the `show` attribute and the figure's size decide, so
// nothing moves between its steps.

/**
 * @typedef {object} Needs
 * @property {boolean} servers true to show the ring of servers, if it fits
 * @property {boolean} logs true to show the log grid
 * @property {number} logsWidth the width at which the logs need no folds, in pixels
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
 * @param {Needs} needs
 * @param {{ width: number, height: number }} box the size of the picture
 * @returns {PictureLayout}
 */
export function pictureLayout({ servers, logs, logsWidth, rows }, { width, height }) {
  const hasLegend = height - HEAD - LEGEND >= rows * PITCH.usual;
  /** @type {PictureLayout} */
  const alone = { arrangement: "logs", logsWidth: width, pitch: PITCH.free, hasLegend };
  if (!logs) return { ...alone, arrangement: "ring" };
  if (!servers) return alone;

  const spare = width - RING.width - MARGINS;
  const wanted = Math.max(BESIDE.width, logsWidth, Math.round(width * BESIDE.share) - MARGINS);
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
