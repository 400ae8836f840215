// Replaces colour names with actual colours for the light theme, the dark theme or both. With both, the image
// follows the colour scheme of the page that shows it.

import { mix, PALETTE } from "../../ui/colour.js";

/** @import { Shape } from "../stage/scene.js" */
/** @import { Theme } from "../../ui/colour.js" */

/** @typedef {Theme | "auto"} Colours */

const PAINTS = /** @type {const} */ (["fill", "stroke"]);

/**
 * @param {Shape[]} shapes shapes with named colours such as `var(--ink)`
 * @param {Colours} colours
 * @returns {Shape[]}
 */
export function painted(shapes, colours) {
  if (colours !== "auto") return shapes.map((shape) => paintedIn(shape, colours, null));
  /** @type {Map<string, string>} the dark theme's rules and their class names */
  const dark = new Map();
  const light = shapes.map((shape) => paintedIn(shape, "light", dark));

  const rules = [...dark].map(([rule, name]) => `.${name}{${rule}}`).join("");
  return [
    { key: "dark", tag: "style", attrs: {}, text: `@media (prefers-color-scheme:dark){${rules}}` },
    ...light,
  ];
}

/**
 * @param {Shape} shape
 * @param {Theme} theme
 * @param {Map<string, string> | null} dark
 * @returns {Shape}
 */
function paintedIn(shape, theme, dark) {
  const attrs = { ...shape.attrs };
  const classes = [];
  for (const name of PAINTS) {
    if (attrs[name] === undefined) continue;
    const paint = String(attrs[name]);
    const { colour, share } = colourOf(paint, PALETTE[theme]);
    attrs[name] = colour;
    if (share < 1) attrs[`${name}-opacity`] = share;

    const other = colourOf(paint, PALETTE.dark).colour;
    if (!dark || other === colour) continue;
    const rule = `${name}:${other}`;
    if (!dark.has(rule)) dark.set(rule, `d${dark.size}`);
    classes.push(dark.get(rule));
  }

  if (classes.length) attrs.class = classes.join(" ");
  const children = shape.children?.map((child) => paintedIn(child, theme, dark));
  return { ...shape, attrs, ...(children && { children }) };
}

/**
 * Resolves a paint to a colour that any SVG viewer understands, and its opacity.
 * @param {string} paint `var(--ink)`, `#123456`, `none`, or a mix of two of them
 * @param {Record<string, string>} palette
 * @returns {{ colour: string, share: number }}
 */
export function colourOf(paint, palette) {
  const [, one, part, other] = /^color-mix\(in srgb, ?(\S+) ([\d.]+)%, ?(\S+)\)$/.exec(paint) ?? [];
  if (!one) return { colour: plain(paint, palette), share: 1 };
  const share = Number(part) / 100;
  const colour = plain(one, palette);
  return other === "transparent"
    ? { colour, share }
    : { colour: mix(colour, plain(other, palette), share), share: 1 };
}

/** Matches a colour that needs no palette. */
const PLAIN = /^(none|#[\da-f]{6}|url\(#[\w-]+\))$/;

/**
 * @param {string} paint
 * @param {Record<string, string>} palette
 */
function plain(paint, palette) {
  if (paint === "transparent") return "none";
  const [, name = ""] = /^var\(--([\w-]+)\)$/.exec(paint) ?? [];
  const colour = name ? palette[name] : paint;
  if (!colour || !PLAIN.test(colour)) throw new Error(`Unsupported colour in a picture: “${paint}”.`);
  return colour;
}
