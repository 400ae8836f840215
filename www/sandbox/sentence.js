// Renders the engine's sentences, which arrive as typed parts. Entries look like the cells of the log grid.

import { chip } from "../player/chips.js";
import { html } from "../ui/element.js";

export { chipStyles as sentenceStyles } from "../player/chips.js";
export { plainText } from "../player/commands.js";

/** @import { SentencePart } from "../engine/types" */

/** @param {SentencePart[]} parts */
export function sentence(parts) {
  return parts.map((part) => {
    if (part.kind === "plain") return part.text;
    if (part.kind === "emphasis") return html`<b>${part.text}</b>`;
    return chip(part.text, part.state);
  });
}
