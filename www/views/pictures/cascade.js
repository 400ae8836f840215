// Inlines stylesheet rules into the shapes they apply to. Not every SVG viewer supports selectors and CSS
// variables, but they all support attributes.

import { PALETTE } from "../../ui/colour.js";

/** @import { Shape } from "../stage/scene.js" */

/** @typedef {{ tag: string, classes: string[] }} Part one element in a selector */
/** @typedef {{ parts: Part[], weight: number, values: [string, string][] }} CssRule */
/** @typedef {Record<string, string>} Variables */

/** The CSS properties used by the page's shapes that are also SVG attributes. */
const DRAWN = new Set([
  ...["fill", "fill-opacity", "stroke", "stroke-width", "stroke-dasharray", "stroke-linecap"],
  ...["stroke-linejoin", "stroke-opacity", "opacity", "paint-order", "display"],
  ...["font-weight", "font-style", "text-anchor", "text-decoration"],
]);
/** The attributes that only matter on an interactive page. */
const INTERACTIVE = /^(class|tabindex|role|data-|aria-)/;
/** Matches a comma in a list of selectors, but not one within `:is(…)`. */
const BETWEEN_SELECTORS = /,(?![^(]*\))/;
const CLEAR = ["none", "transparent"];

/**
 * Parses the static rules in a stylesheet, skipping those that depend on hover or focus.
 * @param {string} text
 * @returns {CssRule[]}
 */
export function rulesOf(text) {
  const uncommented = text.replace(/\/\*.*?\*\//gs, "");
  const rules = [...uncommented.matchAll(/([^{}]+)\{([^{}]*)\}/g)].flatMap(([, selectors, body]) => {
    const values = valuesOf(body);
    return selectors.split(BETWEEN_SELECTORS).flatMap((selector) => ruleOf(selector.trim(), values) ?? []);
  });
  // On equal specificity the later rule wins, as in a browser.
  return rules.sort((a, b) => a.weight - b.weight);
}

/**
 * @param {string} body
 * @returns {[string, string][]}
 */
function valuesOf(body) {
  return body.split(";").flatMap((line) => {
    const colon = line.indexOf(":");
    const name = line.slice(0, colon).trim();
    const value = line.slice(colon + 1).trim();
    const isDrawn = DRAWN.has(name) || name.startsWith("--");
    return colon > 0 && isDrawn ? [/** @type {[string, string]} */ ([name, value.replace(/px$/, "")])] : [];
  });
}

/**
 * @param {string} selector
 * @param {[string, string][]} values
 * @returns {CssRule | null}
 */
function ruleOf(selector, values) {
  if (!/^[\w\s.-]+$/.test(selector) || values.length === 0) return null;
  const parts = selector.split(/\s+/).map((part) => {
    const [tag, ...classes] = part.split(".");
    return { tag, classes };
  });
  const weight = parts.reduce((sum, { tag, classes }) => sum + 100 * classes.length + (tag ? 1 : 0), 0);
  return { parts, weight, values };
}

/**
 * Returns the shapes with the rules applied. Invisible shapes are omitted.
 * @param {Shape[]} shapes
 * @param {CssRule[]} rules
 * @param {Part[]} [ancestors] the shapes' ancestors
 * @param {Variables} [variables]
 * @returns {Shape[]}
 */
export function styled(shapes, rules, ancestors = [], variables = {}) {
  return shapes.flatMap((shape) => {
    const classes = String(shape.attrs.class ?? "").split(" ");
    const path = [...ancestors, { tag: shape.tag, classes }];
    const values = rules.filter(({ parts }) => matchesPath(parts, path)).flatMap((rule) => rule.values);

    const own = values.filter(([name]) => name.startsWith("--"));
    const here = own.length ? { ...variables, ...Object.fromEntries(own) } : variables;

    const plain = Object.entries(shape.attrs).filter(([name]) => !INTERACTIVE.test(name));
    const properties = values.filter(([name]) => !name.startsWith("--"));
    const attrs = Object.fromEntries([
      ...plain,
      ...properties.map(([name, value]) => [name, resolve(value, here)]),
    ]);
    if (isInvisible(shape, attrs)) return [];

    const children = shape.children && styled(shape.children, rules, path, here);
    return [{ ...shape, attrs, ...(children && { children }) }];
  });
}

/**
 * True if a selector matches the last element of a path, given its ancestors.
 * @param {Part[]} parts
 * @param {Part[]} path
 */
function matchesPath(parts, path) {
  if (!matchesElement(parts[parts.length - 1], path[path.length - 1])) return false;
  let unmatched = parts.length - 2;
  for (let n = path.length - 2; n >= 0 && unmatched >= 0; n -= 1)
    if (matchesElement(parts[unmatched], path[n])) unmatched -= 1;
  return unmatched < 0;
}

/**
 * @param {Part} part
 * @param {Part} element
 */
function matchesElement({ tag, classes }, element) {
  return (!tag || tag === element.tag) && classes.every((name) => element.classes.includes(name));
}

/** Matches a CSS variable and its fallback, which may itself be a mix of other variables. */
const VARIABLE = /var\((--[\w-]+)(?:, ?((?:[^()]|\((?:[^()]|\([^()]*\))*\))*))?\)/g;

/**
 * Resolves variables recursively, leaving the palette's colour variables in place.
 * @param {string} value
 * @param {Variables} variables
 * @returns {string}
 */
function resolve(value, variables) {
  return value.replace(VARIABLE, (_, name, fallback) => {
    if (name in variables) return resolve(variables[name], variables);
    const isColour = !fallback || name.slice(2) in PALETTE.light;
    return isColour ? `var(${name})` : resolve(fallback, variables);
  });
}

/**
 * @param {Shape} shape
 * @param {Shape["attrs"]} attrs
 */
function isInvisible({ tag, children }, { fill, stroke = "none", display }) {
  if (display === "none") return true;
  return !children && tag !== "text" && CLEAR.includes(String(fill)) && CLEAR.includes(String(stroke));
}
