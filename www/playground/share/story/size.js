// Keeps what Share adds to a run within the limits of a scenario. The engine would refuse the result too, but with
// a line and a column in a scenario that the author has never seen.

const MAX_BYTES = 256 * 1024;
/** The maximum number of lines after the header. */
const MAX_LINES = 20_000;
/** The maximum length of a title or a caption, in characters. */
const MAX_CHARACTERS = 500;

export class TooLarge extends Error {}

/**
 * True if a printed scenario is small enough to be opened as text.
 * @param {string} text
 */
export function fits(text) {
  const script = text.split("\n\n").slice(1).join("\n");
  return new Blob([text]).size <= MAX_BYTES && (script.match(/^./gm)?.length ?? 0) <= MAX_LINES;
}

/**
 * Returns why a scenario can't hold a title or a caption, or an empty string if it can.
 * @param {"title" | "caption"} kind
 * @param {string} text
 */
export function lengthProblem(kind, text) {
  const line = text.trim().replace(/\s+/g, " ");
  const { length } = [...(kind === "caption" ? line.replaceAll("{", "{{") : line)];
  if (length <= MAX_CHARACTERS) return "";

  const braces = length > [...line].length ? ", counting each “{” twice" : "";
  return `This ${kind} has ${length} characters${braces}. The limit is ${MAX_CHARACTERS}.`;
}

/**
 * Returns a printed scenario, or throws if it's too large.
 * @param {string} text
 * @param {string} [added] what Share adds to the run
 */
export function checkSize(text, added = "captions") {
  if (!fits(text)) throw new TooLarge(`with ${added}, this run would exceed the maximum size of a scenario`);
  return text;
}
