// Paints strokes on a canvas.

import { looksLike } from "./strokes.js";

/** @import { Box, Dot, Line, Stroke, Text } from "./strokes.js" */

/**
 * @typedef {object} Surface
 * @property {number} width in CSS pixels
 * @property {number} height in CSS pixels
 * @property {Record<string, string>} colours
 * @property {string} font the font families
 */

/**
 * Paints a whole canvas.
 * @param {HTMLCanvasElement} canvas
 * @param {Stroke[]} strokes
 * @param {Surface} surface
 */
export function paint(canvas, strokes, surface) {
  const scale = globalThis.devicePixelRatio || 1;
  const w = Math.round(surface.width * scale);
  const h = Math.round(surface.height * scale);
  if (canvas.width !== w || canvas.height !== h) [canvas.width, canvas.height] = [w, h];

  const pen = canvas.getContext("2d");
  if (!pen) return;

  const brush = new Brush(pen);
  pen.setTransform(scale, 0, 0, scale, 0, 0);
  pen.clearRect(0, 0, surface.width, surface.height);
  for (const batch of batchesOf(strokes)) paintBatch(brush, batch, surface);
}

/**
 * Groups consecutive lines or dots that look alike, to be painted as one path.
 * @param {Stroke[]} strokes
 */
function batchesOf(strokes) {
  /** @type {Stroke[][]} */
  const batches = [];
  for (const stroke of strokes) {
    const batch = batches.at(-1);
    if (batch && looksLike(batch[0], stroke)) batch.push(stroke);
    else batches.push([stroke]);
  }
  return batches;
}

/** Sets canvas context properties only when they change. Most strokes look the same as the previous one. */
class Brush {
  /** @param {CanvasRenderingContext2D} pen */
  constructor(pen) {
    this.pen = pen;
    /** @type {Record<string, unknown>} */
    this.state = {};
    /** @type {number[]} */
    this.dash = [];
    pen.setLineDash([]);
    pen.lineJoin = "round";
  }

  /**
   * @param {"globalAlpha" | "strokeStyle" | "fillStyle" | "lineWidth" | "font" | "textAlign"} name
   * @param {string | number} value
   */
  set(name, value) {
    if (this.state[name] === value) return;
    this.state[name] = value;
    /** @type {Record<string, string | number>} */ (/** @type {unknown} */ (this.pen))[name] = value;
  }

  /**
   * @param {string} colour
   * @param {number} width
   * @param {number[]} [dash]
   */
  line(colour, width, dash = NO_DASH) {
    this.set("strokeStyle", colour);
    this.set("lineWidth", width);
    if (dash.length > 0 || this.dash.length > 0) this.pen.setLineDash(dash);
    this.dash = dash;
  }
}

/** @type {number[]} */
const NO_DASH = [];

/**
 * Paints strokes that look alike as one path.
 * @param {Brush} brush
 * @param {Stroke[]} strokes
 * @param {Surface} surface
 */
function paintBatch(brush, strokes, { colours, font }) {
  const [stroke] = strokes;
  brush.set("globalAlpha", "alpha" in stroke ? (stroke.alpha ?? 1) : 1);
  if (stroke.kind === "line") paintLines(brush, /** @type {Line[]} */ (strokes), colours);
  else if (stroke.kind === "dot") paintDots(brush, /** @type {Dot[]} */ (strokes), colours);
  else if (stroke.kind === "text") paintText(brush, stroke, colours, font);
  else paintBox(brush, stroke, colours);
}

/**
 * @param {Brush} brush
 * @param {Line[]} lines
 * @param {Record<string, string>} colours
 */
function paintLines(brush, lines, colours) {
  const [{ colour, width, dash }] = lines;
  const { pen } = brush;
  brush.line(colours[colour], width, dash);
  pen.beginPath();
  for (const { x1, y1, x2, y2 } of lines) {
    pen.moveTo(x1, y1);
    pen.lineTo(x2, y2);
  }
  pen.stroke();
}

/**
 * @param {Brush} brush
 * @param {Dot[]} dots
 * @param {Record<string, string>} colours
 */
function paintDots(brush, dots, colours) {
  const [{ colour, hollow }] = dots;
  const { pen } = brush;
  pen.beginPath();
  for (const { x, y, r } of dots) {
    pen.moveTo(x + r, y);
    pen.arc(x, y, r, 0, 2 * Math.PI);
  }

  brush.set("fillStyle", hollow ? colours.ground : colours[colour]);
  pen.fill();

  if (!hollow) return;
  brush.line(colours[colour], 1.6);
  pen.stroke();
}

/**
 * @param {Brush} brush
 * @param {Text} stroke
 * @param {Record<string, string>} colours
 * @param {string} font
 */
function paintText(brush, stroke, colours, font) {
  brush.set("font", `${stroke.bold ? 600 : 400} ${stroke.size}px ${font}`);
  brush.set("textAlign", stroke.align ?? "left");
  brush.line(colours.ground, 3);
  brush.pen.strokeText(stroke.text, stroke.x, stroke.y);
  brush.set("fillStyle", colours[stroke.colour]);
  brush.pen.fillText(stroke.text, stroke.x, stroke.y);
}

/**
 * @param {Brush} brush
 * @param {Box} stroke
 * @param {Record<string, string>} colours
 */
function paintBox(brush, stroke, colours) {
  brush.pen.beginPath();
  brush.pen.roundRect(stroke.x, stroke.y, stroke.w, stroke.h, stroke.radius ?? 0);
  brush.set("fillStyle", colours[stroke.fill]);
  brush.pen.fill();
  if (!stroke.stroke) return;
  brush.line(colours[stroke.stroke], 1, stroke.dash);
  brush.pen.stroke();
}
