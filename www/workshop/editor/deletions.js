// Deletes the lines that the first visit suggests, and puts them back, even after other edits.

import { EXAMPLES, SUGGESTED_DELETIONS } from "../program/examples.js";

/** @import { Annotation } from "./annotations.js" */
/** @import { Draft } from "./drafts.js" */

/**
 * @typedef {object} Deletion
 * @property {string} label
 * @property {string} text the suggested line
 * @property {number} gap the number of the line that the deleted one followed, or 0 if it hasn't been deleted
 * @property {string} toggled the program with the line deleted, or restored if it's missing
 */

/**
 * Returns the suggestions for a draft of the first example, except where the code has been rewritten.
 * @param {Pick<Draft, "example" | "source">} draft
 * @returns {Deletion[]}
 */
export function deletionsIn({ example, source }) {
  if (example !== EXAMPLES[0].key) return [];

  const [lines, originals] = [source, EXAMPLES[0].source].map((text) => text.split("\n"));
  return SUGGESTED_DELETIONS.flatMap(({ text, label }) => {
    const at = originals.findIndex((line) => line.trim() === text);
    const present = lines.findIndex((line) => line.trim() === text);
    if (present >= 0) return { label, text, gap: 0, toggled: lines.toSpliced(present, 1).join("\n") };

    // Comments are skipped, because a stored draft may have started from an example that worded them differently.
    const gap = lines.findIndex(
      (line, n) => line === originals[at + 1] && codeBefore(lines, n) === codeBefore(originals, at),
    );
    const toggled = lines.toSpliced(gap, 0, originals[at]).join("\n");
    return gap < 0 ? [] : { label, text: originals[at], gap, toggled };
  });
}

/**
 * Returns the last line before an index that isn't a comment.
 * @param {string[]} lines
 * @param {number} index
 */
function codeBefore(lines, index) {
  return lines.slice(0, index).findLast((line) => !line.trim().startsWith("//"));
}

/**
 * Returns the notes that show where the suggested lines used to be.
 * @param {Draft} draft
 * @returns {Annotation[]}
 */
export function deletedLines(draft) {
  return deletionsIn(draft).flatMap(({ gap, text }) => (gap > 0 ? { line: gap, kind: "deleted", text } : []));
}
