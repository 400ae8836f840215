// Writes steps as a Mermaid sequence diagram, which many Markdown renderers can draw.

import { withNames } from "../../../ui/names.js";
import { describeFate } from "./steps.js";

/** @import { Arrow, Step } from "./steps.js" */

/** The approximate width of a note, in characters. */
const NOTE_WIDTH = 36;

/**
 * @param {{ steps: Step[], leftOut: number }} steps
 * @param {import("../../../ui/names.js").Naming} [naming]
 */
export function mermaid({ steps, leftOut }, naming) {
  const named = steps.flatMap((step) => (step.kind === "note" ? (step.place ?? []) : [step.from, step.to]));
  const participants = [...new Set(named)].sort((a, b) => rank(a) - rank(b));
  if (participants.length === 0) participants.push("n1");
  const all = participants.length > 1 ? `${participants[0]},${participants.at(-1)}` : participants[0];

  // A name such as `end` or `a-x` would be taken for Mermaid's syntax, so it's only an alias.
  const declared = (/** @type {string} */ place) =>
    withNames(place, naming) === place ? place : `${place} as ${withNames(place, naming)}`;

  const lines = [
    ...participants.map((place) => `participant ${declared(place)}`),
    ...(leftOut ? [`Note over ${all}: ${leftOut} earlier steps omitted`] : []),
    ...steps.map((step) =>
      step.kind === "note"
        ? `Note over ${step.place ?? all}: ${wrapped(withNames(step.text, naming))}`
        : arrow(step),
    ),
  ];
  return `sequenceDiagram\n${lines.map((line) => `  ${line}\n`).join("")}`;
}

/**
 * Returns a sort key that puts servers before clients.
 * @param {string} place
 */
function rank(place) {
  return Number(place.slice(1)) + (place.startsWith("c") ? 1_000 : 0);
}

/** @param {Arrow} step */
function arrow(step) {
  const head = step.fate === "arrived" ? ">>" : step.fate === "in flight" ? ")" : "x";
  return `${step.from}${step.isReply ? "--" : "-"}${head}${step.to}: ${escaped(step.name)}${describeFate(step)}`;
}

/**
 * Wraps a note's text into short lines.
 * @param {string} text
 */
function wrapped(text) {
  /** @type {string[]} */
  const lines = [];
  for (const word of text.split(/\s+/).filter(Boolean)) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < NOTE_WIDTH)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines.map(escaped).join("<br/>");
}

/**
 * Escapes the characters that are special in Mermaid as numeric entities.
 * @param {string} text
 */
function escaped(text) {
  return text.replace(/[#;<>&%$`"\\{}]/g, (character) => `#${character.charCodeAt(0)};`);
}
