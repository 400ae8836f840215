// Renders the engine's sentences, which arrive as typed parts. Entries look like the cells of the log grid.

import { html } from "../../ui/element.js";
import { chip } from "../../views/player/chips.js";
import { commandStates, withTerms } from "../../views/player/commands.js";

export { chipStyles as sentenceStyles } from "../../views/player/chips.js";
export { plainText } from "../../views/player/commands.js";

/** @import { Frame, SentencePart } from "../../engine/types" */

/**
 * @param {SentencePart[]} parts
 * @param {Frame | null} [frame] the moment on screen, from which the entries get their tints
 */
export function sentence(parts, frame) {
  return withTerms(parts, commandStates(frame)).map((part) => {
    if (part.kind === "plain") return part.text;
    if (part.kind === "emphasis") return html`<b>${part.text}</b>`;
    return chip(part);
  });
}

/**
 * Groups parts into sentences. Each keeps the space that follows it.
 * @param {SentencePart[]} parts
 */
export function splitSentences(parts) {
  /** @type {SentencePart[][]} */
  const sentences = [[]];
  for (const part of parts) {
    const pieces = part.kind === "plain" ? part.text.split(/(?<=[.?!] )/) : [part.text];
    for (const text of pieces) {
      sentences[sentences.length - 1].push({ ...part, text });
      if (/[.?!] $/.test(text)) sentences.push([]);
    }
  }
  return sentences.filter(({ length }) => length > 0);
}
