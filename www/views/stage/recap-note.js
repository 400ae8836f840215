// Says that the arrows in a resting figure are no longer in flight. The note takes a free place at one side of the
// stage, so nothing moves to make room for it.

import { padded, pointsAlong } from "../draw/geometry.js";
import { isFree, textWidth } from "../draw/labels.js";
import { crosses } from "./border.js";
import { labelShape } from "./labels.js";

/** @import { Frame } from "../../engine/types" */
/** @import { Box } from "../draw/geometry.js" */
/** @import { Scene, Shape } from "./scene.js" */

const NOTE = { text: "→ earlier", more: "messages" };
/** How far down the stage the note may be, best first: in a corner, or else near the middle. */
const DEPTHS = [1, 0, 0.5, 0.4, 0.6, 0.3, 0.7];
/** The space around the note, in pixels. */
const MARGIN = 3;

/**
 * Places the note, and adds its box to `taken`.
 * @param {Scene} scene
 * @param {import("./routes.js").Route[]} routes
 * @param {Box[]} taken
 * @returns {Shape | null} null if there is no room
 */
export function recapNote({ layout }, routes, taken) {
  const size = layout.sizes.small;
  const w = Math.max(textWidth(NOTE.text, size), textWidth(NOTE.more, size));
  const h = 2.5 * size;

  const edge = MARGIN + 1;
  const columns = [layout.width - layout.inset - edge - w, layout.inset + edge];
  const boxes = DEPTHS.flatMap((depth) =>
    columns.map((x) => ({ x, y: edge + depth * (layout.height - h - 2 * edge), w, h })),
  );

  const lines = [...layout.border, ...routes.map(({ path }) => pointsAlong(path))];
  const box = boxes.find((one) => {
    const room = padded(one, MARGIN);
    return isFree(room, taken, layout) && !crosses(lines, room);
  });
  if (!box) return null;

  taken.push(box);
  return labelShape({ key: "recap", class: "plain remark recap", ...NOTE, size }, box);
}

/**
 * @param {Frame} frame
 * @returns {Frame}
 */
export function withoutRecap(frame) {
  return { ...frame, isRecap: false, pastMessages: [], looks: [] };
}
