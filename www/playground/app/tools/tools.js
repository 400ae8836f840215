// The sandbox controls shown alongside a story: pause playback, break something or write a value.

import { nextSave } from "../../../engine/next-value.js";
import { html, nothing } from "../../../ui/element.js";
import { renderPlayback } from "../bar.js";

/** @import { Page } from "../../modes/types" */

/**
 * Renders the small buttons below the main button.
 * @param {Page} page
 * @param {import("../screens.js").Screen} screen
 */
export function renderTools(page, { bar, hasTools }) {
  const { player, run } = page;
  if (!player.frame || !hasTools) return nothing;

  // Show at most three items below the main button.
  const linkCount = player.isFixed ? Number.POSITIVE_INFINITY : (run.content?.links.length ?? 0);
  const breakIt = html`<button class="plain" aria-haspopup="menu" @click=${askWhatToBreak}>Break it…</button>`;

  return html`
    <span slot="tools">
      ${linkCount < 1 ? renderWrite(page, player.frame) : nothing}
      ${linkCount < 2 ? breakIt : nothing}
      ${bar === "none" ? renderPlayback(page) : nothing}
    </span>`;
}

/**
 * @param {Page} page
 * @param {import("../../../engine/types").Frame} frame
 */
function renderWrite({ submit }, frame) {
  const next = nextSave(frame);
  if (!next) return nothing;

  const save = () => submit({ client: next.client, target: null, command: `set ${next.pair}` });
  return html`<button class="plain" @click=${save}>Write ${next.pair}</button>`;
}

/** @param {Event} event */
function askWhatToBreak({ currentTarget }) {
  const element = /** @type {HTMLElement} */ (currentTarget);
  const { x, top, bottom } = element.getBoundingClientRect();
  const detail = { target: "", at: { x, y: bottom + 4, above: top - 4 }, element };
  element.dispatchEvent(new CustomEvent("ask", { detail, bubbles: true, composed: true }));
}
