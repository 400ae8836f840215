// Chooses a figure's colour theme. Unless the author sets one, it matches the host page's background.

import { colourRules, contrast, PALETTE, sizeRules } from "../../ui/colour.js";
import { unsafeCSS } from "../../ui/element.js";
import { keyword } from "./properties.js";

/** @import { Theme } from "../../ui/colour.js" */

const prefersDark = globalThis.matchMedia?.("(prefers-color-scheme: dark)");
const forcedColours = globalThis.matchMedia?.("(forced-colors: active)");
/** The minimum alpha (out of 255) for a background to count as opaque. */
const OPAQUE = 128;

/** @type {Map<Theme, import("lit").CSSResult>} */
const sheets = new Map();

/**
 * Returns the theme that the author set, or else the one that suits the background behind the figure. Forced colours
 * replace that background but not a picture's strokes, so they overrule the author.
 * @param {Element} element
 * @returns {Theme}
 */
export function themeFor(element) {
  if (forcedColours?.matches) return prefersDark?.matches ? "dark" : "light";

  const wanted = keyword(element.getAttribute("theme"));
  if (wanted === "light" || wanted === "dark") return wanted;

  const background = backgroundOf(element);
  return contrast(background, "#ffffff") > contrast(background, "#000000") ? "dark" : "light";
}

/**
 * Returns the colour that a figure has to suit: the background that the author gave it, the nearest opaque one
 * behind it, or else the browser's default.
 * @param {Element} element
 */
function backgroundOf(element) {
  const style = getComputedStyle(element);
  const first = style.getPropertyValue("--consensus-background") ? null : parentOf(element);
  for (let ancestor = first; ancestor; ancestor = parentOf(ancestor)) {
    const [red, green, blue, opacity] = channelsOf(getComputedStyle(ancestor).backgroundColor);
    if (opacity >= OPAQUE) return hexOf([red, green, blue]);
  }
  // Set in element-styles.js, so that the browser resolves the author's colour or the system's.
  return hexOf(channelsOf(style.columnRuleColor).slice(0, 3));
}

/**
 * @param {Element} element
 * @returns {Element | null}
 */
function parentOf(element) {
  const root = element.getRootNode();
  return element.assignedSlot ?? element.parentElement ?? (root instanceof ShadowRoot ? root.host : null);
}

/** @type {OffscreenCanvasRenderingContext2D | null} */
let pixel = null;

/**
 * Converts any CSS colour to red, green, blue and alpha values from 0 to 255.
 * @param {string} colour
 */
function channelsOf(colour) {
  pixel ??= new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true });
  if (!pixel) return [255, 255, 255, 255];

  pixel.clearRect(0, 0, 1, 1);
  pixel.fillStyle = colour;
  pixel.fillRect(0, 0, 1, 1);
  return [...pixel.getImageData(0, 0, 1, 1).data];
}

/** @param {number[]} channels */
function hexOf(channels) {
  return `#${channels.map((value) => value.toString(16).padStart(2, "0")).join("")}`;
}

/**
 * The neutral colours that follow the author's background and text colour. A value that uses an unset property is
 * invalid, so the theme's colour applies instead.
 */
const AUTHORS = {
  ground: "var(--consensus-background)",
  raised: "var(--consensus-background)",
  press: "color-mix(in srgb, var(--ink) 6%, var(--consensus-background))",
  minority: "color-mix(in srgb, var(--ink) 7%, var(--consensus-background))",
  line: "color-mix(in srgb, var(--ink) 16%, var(--consensus-background))",
  ink: "var(--consensus-text)",
  dim: "color-mix(in srgb, var(--consensus-text) 80%, var(--ground))",
};

/** @param {Theme} theme */
function authorRules(theme) {
  return Object.entries(AUTHORS)
    .map(([name, value]) => `--own-${name}:${value};--${name}:var(--own-${name},${PALETTE[theme][name]});`)
    .join("");
}

/**
 * Returns the stylesheet with a theme's colours and the font sizes.
 * @param {Theme} theme
 */
export function stylesFor(theme) {
  const known = sheets.get(theme);
  if (known) return known;

  const colours = colourRules(theme) + authorRules(theme);
  const sheet = unsafeCSS(`.figure{color-scheme:${theme};${colours}${sizeRules("small")}}`);
  sheets.set(theme, sheet);
  return sheet;
}

/**
 * Calls `listener` whenever the page's colours may have changed behind an element.
 * @param {Element} element
 * @param {() => void} listener
 * @returns {() => void} a function that unsubscribes
 */
export function onPageColours(element, listener) {
  const onTransitionEnd = (/** @type {TransitionEvent} */ { propertyName }) =>
    propertyName.endsWith("color") && listener();

  const changes = new MutationObserver(listener);
  // A site switches its theme with an attribute on an ancestor, with another stylesheet, or with a checkbox and CSS.
  for (let box = /** @type {Element | null} */ (element); box; box = parentOf(box))
    changes.observe(box, { attributes: true });
  changes.observe(document.head, { attributes: true, childList: true, subtree: true });

  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  for (const target of [prefersDark, forcedColours, document])
    target?.addEventListener("change", listener, options);
  document.addEventListener("load", ({ target }) => target instanceof HTMLLinkElement && listener(), options);
  document.addEventListener("transitionend", onTransitionEnd, options);

  return () => {
    changes.disconnect();
    listening.abort();
  };
}
