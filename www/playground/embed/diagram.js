// Everything that a figure needs for the sequence diagram. It's only loaded if `show` names it.

import "../../views/diagram/diagram.js";
import { lastRows, withDiagram } from "../../views/pictures/diagram.js";
import { visit } from "../../views/player/story/preview.js";

/** @import { Call } from "../../engine/worker-host.js" */

/**
 * Returns the function that draws a figure's diagram on paper. Printing can't wait for the engine, so this fetches the
 * events of all steps now.
 * @param {import("./figure.js").Figure} figure
 * @param {import("../../views/player/cursor.js").Cursor} cursor
 * @returns {Promise<import("../../views/pictures/story.js").Appearance["diagram"]>}
 */
export async function printedDiagram({ survey, renderRoot }, cursor) {
  const { info, frame, run } = cursor;
  if (info.comparison) return undefined;

  const visitor = { all: (/** @type {Call[]} */ calls) => visit(cursor, calls) };
  const steps = survey?.steps.map((step) => ({ moment: { frame: step.frame, info } })) ?? [];
  const canVisit = steps.length > 0 && frame.onStory;
  const { diagram } = await withDiagram({ messages: canVisit }, info.struck ? visitor : run, steps);

  return (moment, box) => {
    if (moment.frame.onStory && steps.length > 0) return diagram?.(moment, box) ?? null;
    return lastRows(renderRoot.querySelector("playground-diagram")?.source.history, moment, box);
  };
}
