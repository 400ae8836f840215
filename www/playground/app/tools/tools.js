// The sandbox controls shown alongside a story: pause playback, break something or write a value.

import "../../../views/player/transport.js";
import { nextSave } from "../../../engine/next-value.js";
import { html, nothing } from "../../../ui/element.js";
import { isLow } from "../../../ui/media-queries.js";

/** @import { Page } from "../../modes/types" */

/**
 * The playback buttons.
 * @param {Page} page
 * @param {boolean} [isSteady] true if they must keep their width
 */
export function renderPlayback({ player, run }, isSteady = false) {
  const move = (/** @type {CustomEvent} */ { detail }) => run.move(detail);
  return html`<playground-transport ?steady=${isSteady} .player=${player} .stamp=${player.edition}
    @move=${move}></playground-transport>`;
}

/**
 * Renders the small buttons below the main button.
 * @param {Page} page
 */
export function renderTools(page) {
  const { player, submit, run } = page;
  const { frame } = player;
  if (!frame || player.isFixed) return nothing;

  // Show at most three items below the main button.
  const linkCount = run.content?.links.length ?? 0;
  const next = linkCount < 1 && nextSave(frame);
  const save = () => next && submit({ client: next.client, target: null, command: `set ${next.pair}` });
  const breakIt = html`<button class="plain" aria-haspopup="menu" @click=${askWhatToBreak}>Break it…</button>`;

  return html`
    <span class="tools" slot="tools">
      ${next ? html`<button class="plain" @click=${save}>Write ${next.pair}</button>` : nothing}
      ${linkCount < 2 ? breakIt : nothing}
      ${isLow() ? renderPlayback(page) : nothing}
    </span>`;
}

/** @param {Event} event */
function askWhatToBreak({ currentTarget }) {
  const element = /** @type {HTMLElement} */ (currentTarget);
  const { x, top, bottom } = element.getBoundingClientRect();
  const detail = { target: "", at: { x, y: bottom + 4, above: top - 4 }, element };
  element.dispatchEvent(new CustomEvent("ask", { detail, bubbles: true, composed: true }));
}
