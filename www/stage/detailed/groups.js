// Draws the groups of servers that a lesson points out. Majorities aren't drawn, because the log grid shows them.

import { boxAt, isFree } from "../../draw/labels.js";
import { countLabels, groupShapes } from "../groups.js";
import { labelShape } from "../picture.js";

/** @import { Box } from "../../draw/geometry.js" */
/** @import { DetailedScene } from "./layout.js" */

/**
 * Returns the groups' outlines and labels, and adds the labels' boxes to `taken`.
 * @param {DetailedScene} scene
 * @param {Box[]} taken
 */
export function namedGroups(scene, taken) {
  const named = { ...scene, frame: { ...scene.frame, majority: null } };
  const labels = countLabels(named).flatMap((label) => {
    const box = label.candidates
      .map((spot) => boxAt(label, spot))
      .find((one) => isFree(one, taken, scene.plan));
    if (!box) return [];
    taken.push(box);
    return [labelShape(label, box)];
  });
  return { outlines: groupShapes(named), labels };
}
