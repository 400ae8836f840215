// Lists the author's scenarios that the editor isn't showing, each with the way back to it.

import { html } from "../../../ui/element.js";
import { counted } from "../../../ui/format.js";

/** @typedef {import("./drafts.js").Draft & { title: string }} Draft */

const DATE = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "short" });

/** @param {string} title */
const nameOf = (title) => (title ? `“${title}”` : "Untitled");

/**
 * The list is folded, because drafts last until they are discarded.
 * @param {Draft[]} drafts newest first
 * @param {{ bringBack: (text: string) => void, discard: (text: string) => void }} actions
 */
export function renderSetAside(drafts, { bringBack, discard }) {
  // The next draft moves under the pointer, so a double click would discard that one too.
  /** @type {(text: string) => (event: MouseEvent) => unknown} */
  const discardOnce = (text) => (event) => event.detail < 2 && discard(text);

  /** @param {Draft} draft */
  const item = ({ text, title, savedAt }) => html`
    <li>
      ${nameOf(title)} (${counted(text.trimEnd().split("\n").length, "line")}, ${DATE.format(savedAt)})
      <span>
        <button @click=${() => bringBack(text)}>Bring it back</button>
        <button @click=${discardOnce(text)}>Discard it</button>
      </span>
    </li>`;

  const others = drafts.length > 1 ? ` and ${drafts.length - 1} more` : "";
  return html`
    <details class="behind aside">
      <summary>Set aside: ${nameOf(drafts[0].title)}${others}</summary>
      <ul aria-label="Set aside">${drafts.map(item)}</ul>
    </details>`;
}
