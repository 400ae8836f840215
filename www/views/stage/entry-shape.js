// Draws one log entry in SVG: next to a server, on a message, in a legend or in an exported log grid. Its
// colours come from draw/entry.js.

import { round } from "../draw/geometry.js";
import { textWidth } from "../draw/labels.js";
import { group, movedTo, part, words } from "./scene.js";

/** @import { EntryState } from "../draw/entry.js" */
/** @import { Shape } from "./scene.js" */

/**
 * @typedef {object} DrawnEntry
 * @property {EntryState} state
 * @property {string} text the command; empty if there is no room for it
 * @property {string} [mark] the term
 * @property {boolean} [isPlain] true if it isn't a client's command
 * @property {boolean} [isUnsaved] true if it isn't on disk yet
 * @property {boolean} [isDamaged]
 */

/** The width of bold text relative to regular text. Commands are bold. */
const BOLD = 1.08;
/** The padding around a term and around a command, in ems. */
const PADDING = { mark: 0.4, text: 0.52 };
const CENTRED = { "text-anchor": "middle" };

/**
 * Returns the height of an entry for a font size.
 * @param {number} size
 */
export const entryHeight = (size) => Math.round(size * 1.6);

/**
 * @param {string} mark
 * @param {number} size
 */
const markWidth = (mark, size) => (mark ? round(textWidth(mark, size) + 2 * PADDING.mark * size) : 0);

/**
 * Returns the width that an entry needs.
 * @param {Pick<DrawnEntry, "mark" | "text">} entry
 * @param {number} size the font size
 */
export function entryWidth({ mark = "", text }, size) {
  return round(markWidth(mark, size) + (text ? textWidth(text, size) * BOLD + 2 * PADDING.text * size : 0));
}

/**
 * @param {string} key
 * @param {DrawnEntry} entry
 * @param {{ x: number, y: number, w: number }} place its top-left corner and its width
 * @param {number} size the font size
 * @returns {Shape}
 */
export function entryShape(key, entry, { x, y, w }, size) {
  const { state, text, mark = "", isPlain, isUnsaved, isDamaged } = entry;
  const height = entryHeight(size);
  const baseline = height / 2 + size * 0.36;
  const tab = text ? markWidth(mark, size) : w;

  /**
   * @param {string} name
   * @param {string} label
   * @param {number} middle
   */
  const centred = (name, label, middle) =>
    words(name, label, middle, baseline, size, { ...CENTRED, class: name });

  const look = ["entry", state, isPlain && "plain", isUnsaved && "unsaved"].filter(Boolean).join(" ");
  return group(key, { ...movedTo(x, y), class: look }, [
    part("cell", "rect", { width: round(w), height, rx: round(height * 0.28) }),
    ...(isDamaged ? [part("crack", "path", { d: crackPath(w, height) })] : []),
    ...(mark && text ? [part("tab", "path", { d: `M${tab} 1v${height - 2}` })] : []),
    ...(mark ? [centred("mark", mark, tab / 2)] : []),
    ...(text ? [centred("command", text, (tab + w) / 2)] : []),
  ]);
}

/**
 * Returns the path of the crack through a damaged entry's right edge.
 * @param {number} width
 * @param {number} height
 */
function crackPath(width, height) {
  return `M${round(width - 3)} -3l-4 ${round(height * 0.4)}h6l-5 ${round(height * 0.4 + 6)}`;
}
