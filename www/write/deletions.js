// Deletes the lines that the first visit suggests, and puts them back, even after other edits.

/**
 * Returns the program with a suggested line deleted, or restored if it's missing.
 * @param {string} source the program in the editor
 * @param {string} original the example that it started from
 * @param {string} text the line, with or without its indentation
 * @returns {{ isDeleted: boolean, toggled: string } | null} null if the code around the line has been rewritten
 */
export function deletionIn(source, original, text) {
  const [lines, originals] = [source.split("\n"), original.split("\n")];
  const isSuggested = (/** @type {string} */ line) => line.trim() === text.trim();
  const present = lines.findIndex(isSuggested);
  if (present >= 0) return { isDeleted: false, toggled: lines.toSpliced(present, 1).join("\n") };
  const at = originals.findIndex(isSuggested);
  const gap = lines.findIndex((line, n) => lines[n - 1] === originals[at - 1] && line === originals[at + 1]);
  return at < 0 || gap < 0
    ? null
    : { isDeleted: true, toggled: lines.toSpliced(gap, 0, originals[at]).join("\n") };
}
