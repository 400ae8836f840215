// Draws the *When was it too late?* analysis: the curve of futures, the fault marked on it, and the
// explanation.

import { part } from "../stage/scene.js";
import { acrossOf, outlineOf, shareOf } from "../timeline/futures-curve.js";
import { paragraph, SMALL } from "./words.js";

/** @import { FuturesView } from "../../engine/types" */
/** @import { Shape } from "../stage/scene.js" */

const CURVE_HEIGHT = 36;
const TEXT_STYLE = { size: SMALL, maxLines: 3 };

/**
 * @param {FuturesView} view
 * @param {number} width
 * @returns {{ shapes: Shape[], height: number }}
 */
export function futuresShapes(view, width) {
  const { question, told, rarity, fault, moments, isFlat } = view;
  const head = paragraph(question, 0, 0, { ...TEXT_STYLE, width, colour: "ink", bold: true });
  const top = head.bottom + 6;
  const foot = top + (isFlat ? 6 : CURVE_HEIGHT);
  const more = [told, rarity].filter(Boolean).join(" ");
  const explanation = paragraph(more, 0, foot + 8, { ...TEXT_STYLE, width, colour: "dim" });

  const area = { d: outlineOf(view), fill: "var(--red)", "fill-opacity": 0.4 };
  const box = { y: top, width, height: CURVE_HEIGHT, viewBox: "0 0 100 100", preserveAspectRatio: "none" };
  /** @type {Shape[]} */
  const shapes = [
    ...head.shapes,
    { key: "area", tag: "svg", attrs: box, children: [{ key: "outline", tag: "path", attrs: area }] },
    part("axis", "line", { x2: width, y1: foot, y2: foot, stroke: "var(--edge)", "stroke-width": 2 }),
  ];
  if (fault !== null) {
    const cy = foot - (isFlat ? 0 : (CURVE_HEIGHT * shareOf(moments[fault])) / 100);
    const cx = (width * acrossOf(view, fault)) / 100;
    shapes.push({ key: "fault", tag: "circle", attrs: { cx, cy, r: 5, fill: "var(--red)" } });
  }

  return { shapes: [...shapes, ...explanation.shapes], height: explanation.bottom };
}
