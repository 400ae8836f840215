// What all static images share: the data of a moment, and the SVG around their shapes. The shapes are
// self-contained, so any SVG viewer can display them.

import { group, movedTo } from "../stage/scene.js";
import { painted } from "./paint.js";

/** @import { Frame, Headline, Info } from "../../engine/types" */
/** @import { Preset } from "../stage/presets.js" */
/** @import { Shape } from "../stage/scene.js" */
/** @import { Colours } from "./paint.js" */

/**
 * What a picture of one moment is drawn from.
 * @typedef {object} PictureInput
 * @property {Frame} frame
 * @property {Info} info
 * @property {Headline | null} [headline] shown instead of the frame's caption
 * @property {import("../log-grid/model.js").Input["losses"]} [losses] the entries to strike out
 * @property {boolean} [isQuiet] true to leave out idle clients
 * @property {Preset} [preset] the detail of the picture. Unless set, it's the sandbox's, with the protocol's own
 *   message names
 */

const FONT =
  'Inter, -apple-system, "Segoe UI", Roboto, "Noto Sans", "Liberation Sans", system-ui, sans-serif';
export const EDGE = 18;

/**
 * Wraps shapes in a complete image.
 * @param {number} width
 * @param {number} height
 * @param {string} name
 * @param {Shape[]} shapes
 * @param {Colours} colours
 * @returns {Shape} an `svg`
 */
export function svgImage(width, height, name, shapes, colours) {
  const ground = { key: "ground", tag: "rect", attrs: { width, height, fill: "var(--ground)" } };
  return {
    key: "still",
    tag: "svg",
    attrs: {
      xmlns: "http://www.w3.org/2000/svg",
      direction: "ltr", // regardless of the host page's direction
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      "font-family": FONT,
      role: "img",
    },
    children: [
      { key: "title", tag: "title", attrs: {}, text: name },
      ...painted([ground, ...shapes], colours),
    ],
  };
}

/**
 * @param {string} key
 * @param {number} x
 * @param {number} y
 * @param {Shape[]} children
 */
export const placed = (key, x, y, children) => group(key, movedTo(x, y), children);
