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
 * @param {Pick<Survey, "hasLogs" | "needsLogs" | "needsRing" | "isAboutLogs" | "longest">} survey
 * @param {number} servers
 * @param {{ width: number, height: number }} box the size of the picture
 * @param {boolean} [hasDiagram] true if the message diagram takes the ring's place
 * @returns {LessonLayout}
 */
export function lessonLayout(survey, servers, box, hasDiagram = false) {
  const { needsLogs, needsRing, isAboutLogs, longest } = survey;
  const { width, height } = box;
  /** @type {LessonLayout} */
  const tight = { arrangement: "stacked", pitch: PITCH.tight, isCompact: true };
  /** @type {LessonLayout} */
  const alone = { arrangement: "logs", pitch: PITCH.alone, isCompact: false };

  // The diagram doesn't draw logs as the ring does, and needs room even where the ring has none.
  if (!needsLogs)
    return hasDiagram && survey.hasLogs && longest > 0 ? tight : { ...alone, arrangement: "ring" };
  if (!needsRing) return hasDiagram ? tight : alone;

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
  return hasDiagram || ringAbove(PITCH.tight) >= MIN_RING ? tight : alone;
}
