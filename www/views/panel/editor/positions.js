// Converts between text positions. The engine counts lines and characters, while the editor uses UTF-16
// offsets from the start of the text.

import { IN_WORD } from "../../../ui/letters.js";

/** Matches the word or the string that a remark points at. */
const TOKEN = new RegExp(String.raw`^(?:${IN_WORD}|[.-])+|^"(?:[^"\\]|\\.)*"?`, "u");

/** @import { Remark } from "../../../engine/types" */

/**
 * Returns the range to underline for a remark: from its position to the end of the word, and at least one
 * character.
 * @param {string} text
 * @param {Remark} remark
 */
export function rangeOf(text, { line, column }) {
  const lines = text.split("\n");
  const row = Math.min(line, lines.length) - 1;
  const begins = lines.slice(0, row).reduce((sum, above) => sum + above.length + 1, 0);

  const written = lines[row];
  const before = Array.from(written)
    .slice(0, column - 1)
    .join("").length;
  const word = TOKEN.exec(written.slice(before))?.[0].length ?? 1;

  const to = Math.min(written.length, before + word);
  // If something is missing at the end of the line, underline the last character.
  const from = Math.min(before, Math.max(0, to - 1));
  return { from: begins + from, to: begins + to };
}

/**
 * Returns the smallest single replacement that turns `text` into `other`.
 * @param {string} text
 * @param {string} other
 */
export function difference(text, other) {
  const maxLength = Math.min(text.length, other.length);
  let from = 0;
  while (from < maxLength && text[from] === other[from]) from += 1;

  let same = 0;
  while (same < maxLength - from && text.at(-1 - same) === other.at(-1 - same)) same += 1;

  return { from, to: text.length - same, insert: other.slice(from, other.length - same) };
}
