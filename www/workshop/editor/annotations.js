// Turns what a program did in one event into marks for the editor: the lines that ran, and short notes at the
// ends of lines for changed variables, console output and exceptions.

import { truncate } from "../../ui/format.js";

/** @import { Mistake, StepNotes } from "../program/types" */

/**
 * @typedef {object} Annotation
 * @property {number} line
 * @property {"change" | "output" | "warning" | "error" | "deleted"} kind
 * @property {string} text
 * @property {string} [name] the variable that changed
 */

/** @typedef {{ lines: number[], annotations: Annotation[] }} Marks */

/** The longest message or line of output that is shown in full, in characters. */
const MAX_OUTPUT = 200;
/** How many times one line's output is shown. A loop may print hundreds of times. */
const MAX_REPEATS = 5;

/**
 * @param {StepNotes | undefined} notes
 * @returns {Marks}
 */
export function marksOf(notes) {
  if (!notes) return { lines: [], annotations: [] };

  const { lines, changes, output, warnings, error } = notes;
  /** @type {Annotation[]} */
  const changed = changes.map(({ line, name, before, after }) => ({
    line,
    name,
    kind: "change",
    text: `${name}: ${before} → ${after}`,
  }));
  const problems = [...warnings.map((one) => noteFor(one, "warning")), ...(error ? [noteFor(error)] : [])];

  return { lines, annotations: [...changed, ...outputNotes(output), ...problems] };
}

/**
 * @param {Mistake} mistake
 * @param {Annotation["kind"]} [kind]
 * @returns {Annotation}
 */
export function noteFor({ line, message }, kind = "error") {
  return { line, kind, text: truncate(message, MAX_OUTPUT) };
}

/**
 * @param {StepNotes["output"]} output
 * @returns {Annotation[]}
 */
function outputNotes(output) {
  return [...new Set(output.map(({ line }) => line))].flatMap((line) => {
    const texts = output.filter((one) => one.line === line).map(({ text }) => truncate(text, MAX_OUTPUT));
    const rest = texts.length > MAX_REPEATS ? [`… and ${texts.length - MAX_REPEATS} more`] : [];
    return [...texts.slice(0, MAX_REPEATS), ...rest].map((text) => ({ line, kind: "output", text }));
  });
}

/**
 * Returns the range of lines to scroll to. An event may run lines all over the file, so this picks the
 * stretch that shows the most: an exception above all, then the changed variables, and the handler's first line.
 * @param {Marks} marks
 * @param {(first: number, last: number) => boolean} fits true if those lines fit in the editor together
 * @returns {[first: number, last: number] | null}
 */
export function focusOf({ lines, annotations }, fits) {
  const weighted = [
    ...lines.map((line, n) => ({ line, weight: n === 0 ? 4 : 1 })),
    ...annotations.map(({ line, kind }) => ({ line, weight: kind === "error" ? 1000 : 6 })),
  ].filter(({ line }) => line > 0);

  /** @type {[number, number] | null} */
  let best = null;
  let bestWeight = 0;
  for (const { line: first } of weighted) {
    const inView = weighted.filter(({ line }) => line >= first && fits(first, line));
    const total = inView.reduce((sum, { weight }) => sum + weight, 0);
    if (total <= bestWeight) continue;

    best = [first, Math.max(...inView.map(({ line }) => line))];
    bestWeight = total;
  }

  return best;
}
