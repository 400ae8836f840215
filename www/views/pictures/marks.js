// The small marks of an exported log grid, which its rows and its legend share.

import { round } from "../draw/geometry.js";
import { SMALL } from "./text-layout.js";

/** @import { Shape } from "../stage/scene.js" */

/** The width of the commit bar, and the distance from the middle of a line of text to its baseline. In pixels. */
export const BAR = 3;
export const BASELINE = SMALL * 0.36;
export const CENTRED = { "text-anchor": "middle" };
export const ITALIC = { "font-style": "italic" };
export const DAMAGED = { fill: "none", stroke: "var(--red)", "stroke-width": 2, "stroke-dasharray": "4 3" };

/** @param {string} colour */
export const filled = (colour) => ({ fill: `var(--${colour})` });

/**
 * The pill around a server's name, coloured as on the stage.
 * @type {Record<string, Shape["attrs"]>}
 */
export const BADGES = {
  leader: filled("now"),
  stale: filled("past"),
  down: { fill: "none", stroke: "var(--edge)", "stroke-dasharray": "1 2" },
};

/**
 * @param {string} key
 * @param {number} x
 * @param {number} y
 * @param {number} width
 * @param {number} height
 * @param {Shape["attrs"]} style
 * @returns {Shape}
 */
export function box(key, x, y, width, height, style) {
  return { key, tag: "rect", attrs: { x: round(x), y: round(y), width: round(width), height, ...style } };
}

/**
 * @param {number} x
 * @param {number} y
 * @param {number} height
 */
export const commitBar = (x, y, height) => box("bar", x, y, BAR, height, { rx: BAR / 2, ...filled("ink") });

/**
 * Draws the line between two sides of a partition.
 * @param {string} key
 * @param {number} y
 * @param {number} width
 * @returns {Shape}
 */
export function divider(key, y, width) {
  const style = { stroke: "var(--red)", "stroke-width": 1.5, "stroke-dasharray": "5 3" };
  return { key, tag: "line", attrs: { x1: 0, x2: round(width), y1: y, y2: y, ...style } };
}
