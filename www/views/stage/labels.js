// Draws a label of one or two lines.

import { round } from "../draw/geometry.js";
import { decorative, group, movedTo, part, textShape } from "./scene.js";

/** @import { Box } from "../draw/geometry.js" */
/** @import { Shape } from "./scene.js" */

/**
 * @typedef {object} Label
 * @property {string} key
 * @property {string} class
 * @property {string} text
 * @property {number} size the font size
 * @property {string} [more] a second line
 * @property {number} [small] the font size of the second line, if different
 */

/**
 * @param {Label} label
 * @param {Box} box
 * @returns {Shape}
 */
export function labelShape({ key, class: className, text, more, size, small = size }, { x, y, w, h }) {
  const back = { x: round(-w / 2), y: round(-h / 2), width: round(w), height: round(h), rx: 8 };
  return group(key, { ...decorative(`label ${className}`), ...movedTo(x + w / 2, y + h / 2) }, [
    part("back", "rect", back),
    textShape("text", text, 0, more ? size * -0.2 : size * 0.36, size),
    ...(more ? [textShape("more", more, 0, size * 0.95, small)] : []),
  ]);
}
