// Renders a command inside a sentence as a chip, which looks like the command's entry in a log.

import { css, html, nothing, unsafeCSS } from "../../ui/element.js";
import { ENTRY_CSS, entryClasses } from "../draw/entry.js";
import { partsOf } from "./commands.js";

/** @import { EntryState } from "../draw/entry.js" */
/** @import { CommandStates } from "./commands.js" */

/** @type {Record<EntryState, string>} */
const TOOLTIPS = {
  committed: "Committed",
  unlearned: "Committed",
  uncommitted: "Not committed",
  conflicts: "Conflicts with a committed entry",
  discarded: "Discarded",
};

/**
 * Returns a chip's classes.
 * @param {EntryState | null} state
 * @param {string} [term]
 */
export const chipClasses = (state, term) => (state ? `chip ${entryClasses({ state, term })}` : "chip");

/**
 * Renders a chip, which is neutral if its state is null. Its tooltip has the whole of a shortened command.
 * @param {{ text: string, command?: string, state: EntryState | null, term?: string }} entry
 */
export function chip({ text, command, state, term }) {
  const tooltip = [state && TOOLTIPS[state], command].filter(Boolean).join(": ");
  return html`<span class=${chipClasses(state, term)} title=${tooltip || nothing}>${text}</span>`;
}

/**
 * Renders plain text with a chip for each command in it.
 * @param {string} sentence
 * @param {CommandStates} stateOf
 */
export function withChips(sentence, stateOf) {
  return partsOf(sentence, stateOf).map((part) => (part.kind === "entry" ? chip(part) : part.text));
}

const shapeStyles = css`
  .chip {
    padding: 0 0.2em;
    border-radius: 0.28em;
    font-weight: 700;
    white-space: nowrap;
    direction: ltr;
    unicode-bidi: isolate;
  }
  .chip:not(.entry) {
    border: solid var(--edge);
    background: var(--raised);
    color: var(--ink);
  }
  .chip.entry,
  .chip:not(.entry) {
    border-width: max(1px, 0.06em);
    text-decoration-thickness: 0.07em;
  }
`;

export const chipStyles = css`${unsafeCSS(ENTRY_CSS)}${shapeStyles}`;
