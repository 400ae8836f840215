// Serializes shapes as an SVG file. All text is escaped, so it can never be interpreted as markup.

import { escaped } from "../../ui/escape.js";

/** @import { Shape } from "../stage/scene.js" */

/** The characters that XML 1.0 (section 2.2) forbids, and lone surrogates. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: matching them is the point
const FORBIDDEN = /[\0-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]|\p{Surrogate}/gu;

/**
 * Returns the contents of the SVG file for a picture.
 * @param {Shape} picture
 */
export function pictureFile(picture) {
  return `${markup(picture)}\n`;
}

/**
 * @param {Shape} shape
 * @returns {string}
 */
function markup({ tag, attrs, text = "", children = [] }) {
  const inside = xmlText(text) + children.map(markup).join("");
  const values = Object.entries(attrs).map(([name, value]) => ` ${name}="${xmlText(String(value))}"`);
  return `<${tag}${values.join("")}${inside ? `>${inside}</${tag}>` : "/>"}`;
}

/** @param {string} text */
function xmlText(text) {
  return escaped(text.replace(FORBIDDEN, "\ufffd"));
}
