// What a lesson asks of the picture's arrangement, and the sizes that suit the page.

import { logNeedsOf, pictureLayout } from "../../views/log-grid/picture-layout.js";

/** @import { Survey } from "../../views/log-grid/survey.js" */

/**
 * An audience can't open the logs next to the servers, so a presentation has the grid if they grow this long.
 */
const LONG_FOR_AUDIENCE = 3;
/** The most entries that fit next to the ring without folding. */
const MAX_BESIDE = 6;

/** The page's type is larger than a figure's. Logs that a lesson is about get half its picture. */
const sizesFor = (/** @type {Survey} */ { isAboutLogs }) => ({
  ring: { width: 460, roomy: 362, usual: 196, tight: 140 },
  pitch: { roomy: 32, usual: 22, tight: 19, beside: isAboutLogs ? 46 : 38, alone: 56 },
  beside: { width: 340, share: isAboutLogs ? 0.5 : 0.44, maxHeight: 640 },
});

/** A rule's story may have to fit two pictures on a laptop, or one above two captions on a phone. */
const ruleStorySizes = (/** @type {{ width: number }} */ { width }) => ({
  ring: { width: 330, roomy: 280, usual: 170, tight: 120 },
  pitch: { roomy: 32, usual: 22, tight: 18, beside: 42, alone: 46 },
  beside: { width: 200, share: 0.36, maxHeight: 0.7 * width },
});

/**
 * A rule's story keeps the ring, which has the clients and the tags that name the difference between its two runs.
 * @param {Survey} survey
 * @param {import("../../engine/types").Info} info
 * @param {{ width: number, height: number }} box
 */
export function ruleStoryLayout(survey, info, box) {
  return pictureLayout(
    { ...logNeedsOf(survey, info), servers: true, logs: survey.needsLogs },
    box,
    ruleStorySizes(box),
  );
}

/**
 * @param {Survey} survey
 * @param {{ rows: number, hasDiagram: boolean, isProjected: boolean }} shown
 * @param {{ width: number, height: number }} box
 * @returns {ReturnType<typeof pictureLayout>}
 */
export function lessonLayout(survey, { rows, hasDiagram, isProjected }, box) {
  const { needsRing, needsLogs, hasLogs, longest } = survey;
  // The diagram needs the full width, and doesn't draw any entries as the ring does.
  if (hasDiagram && (needsLogs || (hasLogs && longest > 0)))
    return { arrangement: "stacked", logsWidth: box.width, pitch: 22, hasLegend: false };

  const logs = needsLogs || (isProjected && hasLogs && longest >= LONG_FOR_AUDIENCE);
  const logsWidth = longest > MAX_BESIDE ? box.width : 0;
  return pictureLayout({ servers: needsRing, logs, logsWidth, stateWidth: 0, rows }, box, sizesFor(survey));
}
