// Says that the arrows in a resting figure are no longer in flight. The note takes a free place at the edge of the
// stage, so nothing moves to make room for it.

import { padded, pointsAlong } from "../draw/geometry.js";
import { isFree, textWidth } from "../draw/labels.js";
import { crosses } from "./border.js";
import { labelShape } from "./labels.js";

/** @import { Frame } from "../../engine/types" */
/** @import { Box } from "../draw/geometry.js" */
/** @import { Scene, Shape } from "./scene.js" */

/** The note on two lines and on one. */
const FORMS = [["→ earlier", "messages"], ["→ earlier messages"]];
/** Where the note may be, as fractions of the stage, best first: in a corner, at a side or else at the bottom. */
const SPOTS = [
  ...[1, 0, 0.5, 0.4, 0.6, 0.3, 0.7].flatMap((y) => [1, 0].map((x) => ({ x, y }))),
  { x: 0.5, y: 1 },
];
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
  const top = MARGIN + 1;
  const left = layout.inset + top;

  const places = FORMS.flatMap(([text, more = ""]) => {
    const w = Math.max(textWidth(text, size), textWidth(more, size));
    const h = size * (more ? 2.5 : 1.3);
    const [across, down] = [layout.width - w - 2 * left, layout.height - h - 2 * top];
    return SPOTS.map(({ x, y }) => ({ text, more, box: { x: left + x * across, y: top + y * down, w, h } }));
  });

  const lines = [...layout.border, ...routes.map(({ path }) => pointsAlong(path))];
  const place = places.find(({ box }) => {
    const room = padded(box, MARGIN);
    return isFree(room, taken, layout) && !crosses(lines, room);
  });
  if (!place) return null;

  const { text, more, box } = place;
  taken.push(box);
  return labelShape({ key: "recap", class: "plain remark recap", text, more, size }, box);
}

/**
 * @param {Frame} frame
 * @returns {Frame}
 */
export function withoutRecap(frame) {
  return { ...frame, isRecap: false, pastMessages: [], looks: [] };
}
