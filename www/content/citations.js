// Turns the papers and bug reports that a rule or an invariant cites into links. Citations of source code stay text.

import papers from "../lessons/papers.txt?raw";
import { html } from "../ui/element.js";
import { citationSplitter } from "./citation-parts.js";

export const partsOf = citationSplitter(papers);

/**
 * Renders a citation. Its links open in a new tab, so that the run stays on screen.
 * @param {string} source
 */
export function renderCitation(source) {
  return partsOf(source).map(({ text, address, title = text }) =>
    address
      ? html`<a class="cited" href=${address} title=${title} target="_blank" rel="noopener">${text}</a>`
      : text,
  );
}
