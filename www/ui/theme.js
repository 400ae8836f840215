// Manages the light or dark theme, which follows the system until the user changes it. Also sets the font
// sizes for the window's width.

import { colourRules, pageSizeRules } from "./colour.js";
import { storedText, storeText } from "./storage.js";

/** @import { Theme } from "./colour.js" */

const KEY = "consensus-playground.theme";
const system = matchMedia("(prefers-color-scheme: dark)");
const forcedColours = matchMedia("(forced-colors: active)");
const sheet = new CSSStyleSheet();
/** @type {Set<() => void>} */
const listeners = new Set();

const stored = storedText(KEY);
/** @type {Theme | null} */
let chosen = stored === "light" || stored === "dark" ? stored : null;

/**
 * Forced colours replace the backgrounds but not a picture's strokes, so they overrule the user's choice.
 * @returns {Theme}
 */
export function theme() {
  return (forcedColours.matches ? null : chosen) ?? (system.matches ? "dark" : "light");
}

/** Switches the theme and remembers the choice. */
export function switchTheme() {
  const other = theme() === "dark" ? "light" : "dark";
  chosen = other === (system.matches ? "dark" : "light") ? null : other;
  storeText(KEY, chosen ?? "");
  apply();
}

/**
 * Calls `listener` whenever the theme changes.
 * @param {() => void} listener
 */
export function onTheme(listener) {
  listeners.add(listener);
}

function apply() {
  const onPaper = `@media print{:root{color-scheme:light;${colourRules("light")}}}`;
  sheet.replaceSync(`:root{color-scheme:${theme()};${colourRules(theme())}}${onPaper}${pageSizeRules()}`);
  for (const listener of listeners) listener();
}

document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
for (const query of [system, forcedColours]) query.addEventListener("change", apply);
apply();
