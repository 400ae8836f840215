// Renders the log grid's heading. The title is followed by a slider while the logs are scrolled, and otherwise by the
// switch for the leader's variables.

import { html, nothing, stopKeyPropagation } from "../../ui/element.js";

/** @import { LogGrid } from "./grid.js" */
/** @import { LogScroller } from "./scroller.js" */

/**
 * @param {NonNullable<LogGrid["shown"]>} shown
 * @param {Pick<LogGrid, "scroller" | "progressLabel" | "switchProgress">} host
 */
export function renderHeading({ grid, title, scroll, peerNames, showsProgress }, host) {
  const { scroller, progressLabel } = host;
  /** @param {Event} event */
  const onSlide = ({ target }) => scroller.scrollTo(/** @type {HTMLInputElement} */ (target).valueAsNumber);

  const slider =
    scroll &&
    html`
      <input type="range" aria-label="First ${grid.corner} shown" min="1" max=${scroll.end}
        .value=${String(scroll.start)} @input=${onSlide} @keydown=${stopKeyPropagation}>
      ${renderLatestButton("Show latest", scroller)}`;
  const toggle = html`
    <button role="switch" aria-checked=${showsProgress} @click=${() => host.switchProgress(!showsProgress)}>
      <span>${progressLabel}</span><i></i>
    </button>`;

  return html`
    <header>
      <h2>${title}</h2>
      ${slider || (peerNames.length > 0 ? toggle : nothing)}
    </header>`;
}

/**
 * Renders the button that scrolls back to the end of the logs.
 * @param {string} label
 * @param {LogScroller} scroller
 */
export function renderLatestButton(label, scroller) {
  return html`
    <button class="latest" aria-label="Show latest"
      @click=${() => scroller.scrollTo(null)}>${label}</button>`;
}
