// Writes a sequence diagram in Mermaid, which many Markdown renderers can draw.

import { withNames } from "../../../ui/names.js";
import { endpointsInOrder } from "../../../views/diagram/columns.js";

/** @import { Step } from "./steps.js" */

/** The approximate width of a note, in characters. */
const NOTE_WIDTH = 36;
const HEADS = { arrived: ">>", "in flight": ")", lost: "x" };

/**
 * @param {Step[]} steps
 * @param {import("../../../views/diagram/types").History} history
 * @param {import("../../../ui/names.js").Naming} [naming]
 */
export function mermaid(steps, history, naming) {
  const participants = endpointsInOrder(history);
  const all = participants.length > 1 ? `${participants[0]},${participants.at(-1)}` : participants[0];

  // A name such as `end` or `a-x` would be taken for Mermaid's syntax, so it's only an alias.
  const declared = (/** @type {string} */ place) =>
    withNames(place, naming) === place ? place : `${place} as ${withNames(place, naming)}`;

  const lines = [
    ...participants.map((place) => `participant ${declared(place)}`),
    ...steps.map((step) => {
      const text = withNames(step.text, naming);
      if (step.kind === "note") return `Note over ${step.place ?? all}: ${wrapped(text)}`;
      return `${step.from}${step.isReply ? "--" : "-"}${HEADS[step.fate]}${step.to}: ${escaped(text)}`;
    }),
  ];
  return `sequenceDiagram\n${lines.map((line) => `  ${line}\n`).join("")}`;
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
