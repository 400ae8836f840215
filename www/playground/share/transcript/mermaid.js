// Writes a sequence diagram in Mermaid, which many Markdown renderers can draw.

import { withNames } from "../../../ui/names.js";
import { endpointsInOrder } from "../../../views/diagram/columns.js";

/** @import { Step } from "./steps.js" */

/** The approximate width of a note, in characters. */
const NOTE_WIDTH = 36;
/** Mermaid's default `maxTextSize`. It shows an error instead of a longer diagram. */
const MAX_LENGTH = 50_000;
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

  const head = `sequenceDiagram\n${participants.map((place) => `  participant ${declared(place)}\n`).join("")}`;
  const lines = steps.map((step) => {
    const text = withNames(step.text, naming);
    if (step.kind === "note") return `  Note over ${step.place ?? all}: ${wrapped(text)}\n`;
    return `  ${step.from}${step.isReply ? "--" : "-"}${HEADS[step.fate]}${step.to}: ${escaped(text)}\n`;
  });

  const body = lines.join("");
  if (head.length + body.length <= MAX_LENGTH) return head + body;

  const start = `${head}  Note over ${all}: earlier events`;
  return start + body.slice(body.indexOf("\n", start.length + body.length - MAX_LENGTH));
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
 * Escapes the characters that are special in Mermaid as numeric entities. A colon before a space stays readable, because
 * Mermaid only takes the others for part of a style.
 * @param {string} text
 */
function escaped(text) {
  return text.replace(/[#;<>&%$`"\\{}]|:(?! )/g, (character) => `#${character.charCodeAt(0)};`);
}
