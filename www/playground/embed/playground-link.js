// The link from a figure to its run in the playground.

import { html, nothing } from "../../ui/element.js";
import { onSite } from "../../ui/site-root.js";
import { playgroundAt } from "../../ui/urls.js";

/** @import { Figure } from "./figure.js" */

const LABEL = "Open in the playground";

export class PlaygroundLink {
  /** The run's link fragment, or an empty string if it has none. */
  fragment = "";

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
  }

  /**
   * The npm package has no pages to link to, and an iframe with an opaque origin isn't allowed to open one.
   */
  get isPossible() {
    return !import.meta.env.IS_PACKAGE && !(globalThis.origin === "null" && parent !== globalThis.self);
  }

  /** Makes the link open at the moment on screen. A run that is too long for a link has none. */
  async refresh() {
    const { engine, player, program } = this.figure;
    if (!this.isPossible) return;

    const link = program ? null : engine.all([["link", player.isFixed ? [] : [true]]]);
    this.fragment = (await link?.then(String, () => "")) ?? "";
    this.figure.requestUpdate();
  }

  render() {
    if (!this.fragment) return nothing;

    const href = onSite(playgroundAt(`#${this.fragment}`));
    const refresh = () => this.refresh();
    return html`<a class="out" slot="out" href=${href} target="_blank" rel="noopener" aria-label=${LABEL}
      title=${LABEL} @pointerenter=${refresh} @focus=${refresh}>
      <span>${LABEL}</span>
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M4 12l8-8M5.5 4H12v6.5"></path></svg>
    </a>`;
  }
}
