// Converts the timeline's strokes to SVG shapes.

import { termColoursOf } from "../../ui/colour.js";
import { round } from "../draw/geometry.js";

/** @import { Stroke } from "../draw/strokes.js" */
/** @import { Frame } from "../../engine/types" */
/** @import { Shape } from "../stage/scene.js" */

const ANCHORS = { center: "middle", right: "end", end: "end", left: "start", start: "start" };
/** The width of the outline that keeps text legible on top of lines. */
const OUTLINE = 3;

/**
 * @param {Stroke[]} strokes
 * @param {Frame["nodes"]} [nodes] determines the term colours
 * @returns {Shape[]}
 */
export function strokeShapes(strokes, nodes = []) {
  const terms = new Map(termColoursOf(nodes));
  return strokes.map((stroke, n) => {
    const colour = "colour" in stroke ? { colour: terms.get(stroke.colour) ?? stroke.colour } : {};
    return { key: String(n), ...shapeOf({ ...stroke, ...colour }) };
  });
}

/** @param {string} name */
const colour = (name) => `var(--${name})`;

/**
 * @param {Stroke} stroke
 * @returns {Omit<Shape, "key">}
 */
function shapeOf(stroke) {
  if (stroke.kind === "line") {
    const { x1, y1, x2, y2, width, dash = [], alpha = 1 } = stroke;
    const ends = { x1: round(x1), y1: round(y1), x2: round(x2), y2: round(y2) };
    const style = { stroke: colour(stroke.colour), "stroke-width": round(width) };
    return { tag: "line", attrs: { ...ends, ...style, ...dashes(dash), ...faint(alpha) } };
  }

  if (stroke.kind === "dot") {
    const { x, y, r, hollow } = stroke;
    /** @type {Shape["attrs"]} */
    const style = hollow
      ? { fill: colour("ground"), stroke: colour(stroke.colour), "stroke-width": 1.6 }
      : { fill: colour(stroke.colour) };
    return { tag: "circle", attrs: { cx: round(x), cy: round(y), r, ...style } };
  }

  if (stroke.kind === "box") {
    const { x, y, w, h, radius = 0, dash = [], alpha = 1 } = stroke;
    const size = { x: round(x), y: round(y), width: round(w), height: round(h), rx: radius };
    const edge = stroke.stroke ? { stroke: colour(stroke.stroke), ...dashes(dash) } : {};
    return { tag: "rect", attrs: { ...size, fill: colour(stroke.fill), ...edge, ...faint(alpha) } };
  }

  const { x, y, size, text, align = "left", bold } = stroke;
  const words = { x: round(x), y: round(y), "font-size": size, "text-anchor": ANCHORS[align] };
  const style = { fill: colour(stroke.colour), "font-weight": bold ? 600 : 400 };
  return { tag: "text", attrs: { ...words, ...style, ...OUTLINED }, text };
}

/** The outline for text drawn on top of lines. */
const OUTLINED = {
  "paint-order": "stroke",
  stroke: colour("ground"),
  "stroke-width": OUTLINE,
  "stroke-linejoin": "round",
};

/**
 * @param {number[]} dash
 * @returns {Record<string, string>}
 */
function dashes(dash) {
  return dash.length ? { "stroke-dasharray": dash.join(" ") } : {};
}

/**
 * Plain `opacity` needs a layer, and resvg crashes on one that lies near the edge of a nested `svg`.
 * @param {number} alpha
 * @returns {Record<string, number>}
 */
function faint(alpha) {
  return alpha < 1 ? { "fill-opacity": alpha, "stroke-opacity": alpha } : {};
}
