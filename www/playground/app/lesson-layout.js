// Arranges a lesson's picture. Only the lesson as a whole and the size of the picture decide, so nothing
// moves between its steps.

/** @import { Survey } from "../../views/log-grid/survey.js" */

/**
 * `ring` and `logs` show one of the two. `stacked` puts the ring above the logs, and `beside` next to them.
 * @typedef {"ring" | "logs" | "stacked" | "beside"} Arrangement
 */

/**
 * @typedef {object} LessonLayout
 * @property {Arrangement} arrangement
 * @property {number} pitch the height of a row of the log grid, in pixels
 * @property {boolean} [isHalved] true if logs next to the ring get half the width, because the lesson is about them
 * @property {boolean} isCompact true if the grid goes without its legend
 */

/** A ring that would be lower than this is dropped in favour of the logs. In pixels, like all sizes here. */
const MIN_RING = 200;
/** The height that a ring should have before the logs get their legend and higher rows. */
const ROOMY_RING = 300;
/** The height of the grid's column titles, and of its legend with the space below it. */
const HEAD = 20;
const LEGEND = 56;
const PITCH = { tight: 22, usual: 32, beside: 38, half: 46, alone: 56 };
/** A picture puts the logs next to the ring if it is at least this wide, and lower than this. */
const BESIDE = { width: 820, height: 640 };
/** The most entries that fit next to the ring without folding. */
const MAX_BESIDE = 6;

/**
 * @param {Pick<Survey, "needsLogs" | "needsRing" | "isAboutLogs" | "longest">} survey
 * @param {number} servers
 * @param {{ width: number, height: number }} box the size of the picture
 * @returns {LessonLayout}
 */
export function lessonLayout({ needsLogs, needsRing, isAboutLogs, longest }, servers, { width, height }) {
  /** @type {LessonLayout} */
  const alone = { arrangement: "logs", pitch: PITCH.alone, isCompact: false };
  if (!needsLogs) return { ...alone, arrangement: "ring" };
  if (!needsRing) return alone;

  const ringAbove = (/** @type {number} */ pitch) => height - HEAD - servers * pitch;
  if (width >= BESIDE.width && height < BESIDE.height && longest <= MAX_BESIDE)
    return {
      arrangement: "beside",
      pitch: isAboutLogs ? PITCH.half : PITCH.beside,
      isHalved: isAboutLogs,
      isCompact: false,
    };
  if (ringAbove(PITCH.usual) - LEGEND >= ROOMY_RING)
    return { arrangement: "stacked", pitch: PITCH.usual, isCompact: false };
  if (ringAbove(PITCH.tight) >= MIN_RING)
    return { arrangement: "stacked", pitch: PITCH.tight, isCompact: true };
  return alone;
}
