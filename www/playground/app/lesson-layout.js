// What a lesson asks of the picture's arrangement, and the sizes that suit the page.

import { pictureLayout } from "../../views/log-grid/picture-layout.js";

/** @import { Survey } from "../../views/log-grid/survey.js" */

/**
 * An audience can't open the logs next to the servers, so a presentation has the grid if they grow this long.
 */
const LONG_FOR_AUDIENCE = 3;
/** The most entries that fit next to the ring without folding. */
const MAX_BESIDE = 6;

/** The page's type is larger than a figure's. Logs that a lesson is about get half its picture. */
const sizesFor = (/** @type {Survey} */ { isAboutLogs }) => ({
  ring: { width: 460, roomy: 362, usual: 196, tight: 196 },
  pitch: { roomy: 32, usual: 22, tight: 22, beside: isAboutLogs ? 46 : 38, alone: 56 },
  beside: { width: 340, share: isAboutLogs ? 0.5 : 0.44, maxHeight: 640 },
});

/** The column beside the sheet of rules is too narrow for a large ring, so the logs get the height instead. */
const BESIDE_SHEET = { width: 460, roomy: 220, usual: 196, tight: 170 };

/**
 * @param {Survey} survey
 * @param {{ rows: number, hasDiagram: boolean, isProjected: boolean, hasSheet?: boolean }} shown
 * @param {{ width: number, height: number }} box
 * @returns {ReturnType<typeof pictureLayout>}
 */
export function lessonLayout(survey, { rows, hasDiagram, isProjected, hasSheet }, box) {
  const { needsRing, needsLogs, hasLogs, longest } = survey;
  // The diagram needs the full width, and doesn't draw any entries as the ring does.
  if (hasDiagram && (needsLogs || (hasLogs && longest > 0)))
    return { arrangement: "stacked", logsWidth: box.width, pitch: 22, hasLegend: false };

  const logs = needsLogs || (isProjected && hasLogs && longest >= LONG_FOR_AUDIENCE);
  const logsWidth = longest > MAX_BESIDE ? box.width : 0;
  const sizes = { ...sizesFor(survey), ...(hasSheet && { ring: BESIDE_SHEET }) };
  return pictureLayout({ servers: needsRing, logs, logsWidth, stateWidth: 0, rows }, box, sizes);
}
