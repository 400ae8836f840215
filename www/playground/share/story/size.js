// Keeps what Share adds to a run within the limits of a scenario. The engine would refuse the result too, but with
// a line and a column in a scenario that the author has never seen.

import { edited } from "../../../engine/scenario.js";

/** The maximum length of a title or a caption, in characters. */
const MAX_CHARACTERS = 500;

export class TooLarge extends Error {}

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
 * Returns an edited scenario, or throws if it's too large.
 * @param {import("../../../engine/scenario.js").AnyEngine} engine
 * @param {string} text
 * @param {import("../../../engine/types").Edit[]} edits
 * @param {string} [added] what Share adds to the run
 */
export async function editedWithinLimits(engine, text, edits, added = "captions") {
  const result = await edited(engine, text, edits);
  if (!result.fits) throw new TooLarge(`with ${added}, this run would exceed the maximum size of a scenario`);
  return result.text;
}
