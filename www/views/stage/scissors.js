// Draws the stroke that cuts the network, either as the user drags or as a hint across a link before the
// first cut.

import { directionAt, lerp, round } from "../draw/geometry.js";
import { positionOf } from "./layout.js";
import { decorative, group, part, textShape } from "./scene.js";

/** @import { Point } from "../draw/geometry.js" */
/** @import { Scene, Shape } from "./scene.js" */

const BLADES = "M-4 -3.2L10 5M-4 3.2L10 -5";

/**
 * @param {Scene} scene
 * @returns {Shape[]}
 */
export function strokeShapes({ stroke = [], hintsAtCuts, layout, frame }) {
  if (stroke.length > 1) {
    const before = stroke[Math.max(0, stroke.length - 4)];
    const end = stroke[stroke.length - 1];
    const d = `M${stroke.map(({ x, y }) => `${round(x)} ${round(y)}`).join("L")}`;
    return [part("knife", "path", { d }), scissors(end, before, 1.3)];
  }

  const [, a, b] = frame.nodes;
  if (!hintsAtCuts || !b || frame.cuts.length) return [];

  const from = positionOf(layout, a.name);
  const to = positionOf(layout, b.name);
  const middle = lerp(from, to, 0.5);
  const { x, y } = directionAt({ a: from, c: middle, b: to }, 0.5);
  const arm = Math.max(20, Math.min(40, layout.radius * 0.46));
  const at = (/** @type {number} */ offset) => ({ x: middle.x - y * offset, y: middle.y + x * offset });
  const top = at(arm);
  const foot = at(-arm);

  const { small } = layout.sizes;
  const style = { "text-anchor": "middle", class: "note" };
  const hint = group("hint", { ...decorative("hint"), "data-target": `${a.name}-${b.name}` }, [
    part("area", "circle", { cx: round(top.x), cy: round(top.y), r: 24 }),
    part("knife", "path", { d: `M${round(top.x)} ${round(top.y)}L${round(foot.x)} ${round(foot.y)}` }),
    scissors(at(arm + 13), at(arm + 20), 1.1),
    textShape("text", "drag to cut", foot.x, foot.y + small * 1.35, small, style),
  ]);
  return [hint];
}

/**
 * Draws scissors at `at`, pointing away from `from`.
 * @param {Point} at
 * @param {Point} from
 * @param {number} size
 * @returns {Shape}
 */
function scissors(at, from, size) {
  const turn = (Math.atan2(at.y - from.y, at.x - from.x) * 180) / Math.PI;
  const transform = `translate(${round(at.x)} ${round(at.y)}) rotate(${round(turn)}) scale(${size})`;
  const eyes = [-5, 5].map((cy) => part(`eye ${cy}`, "circle", { cx: -7, cy, r: 3.6 }));
  return group("scissors", { transform, class: "scissors" }, [
    ...eyes,
    part("blades", "path", { d: BLADES }),
  ]);
}
