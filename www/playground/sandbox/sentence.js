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
    return chip(part.text, part.state, part.term);
  });
}
