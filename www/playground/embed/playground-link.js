// The link from a figure to its run in the playground.

import { bookmarkOf, seekCall } from "../../engine/bookmark.js";
import { Superseded } from "../../engine/errors.js";
import { html, nothing } from "../../ui/element.js";
import { Saver } from "../../ui/saver.js";
import { onSite } from "../../ui/site-root.js";
import { playgroundUrl } from "../../ui/urls.js";
import { visit } from "../../views/player/story/preview.js";

/** @import { Figure } from "./figure.js" */

const LABEL = "Open in the playground";

const isFramed = () => parent !== globalThis.self;

export class PlaygroundLink {
  /** The run's link fragment, or an empty string if it has none. */
  fragment = "";
  /** Identifies the moment for which the link was made. */
  #moment = "";
  #saver = new Saver(() => this.#refresh());

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
  }

  /**
   * The npm package and the downloaded player have no pages to link to, and an iframe with an opaque origin isn't
   * allowed to open one.
   */
  get isPossible() {
    const hasPages = !import.meta.env.IS_PACKAGE && !("isDownloaded" in this.figure.host.constructor);
    return hasPages && !(globalThis.origin === "null" && isFramed());
  }

  /**
   * Follows a link from inside an iframe. Only trying shows whether the iframe may open a tab, and if it may not,
   * the visitor gets the address instead.
   * @param {MouseEvent} event
   */
  follow = (event) => {
    if (!isFramed() || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();

    const { href } = /** @type {HTMLAnchorElement} */ (event.currentTarget);
    const tab = open(href, "_blank");
    if (tab) tab.opener = null;
    else
      this.figure.notify(
        `This page doesn't let its figures open a tab. Copy this address instead: ${href}`,
        true,
      );
  };

  /** @param {boolean} isContinuous */
  onScreenChange(isContinuous) {
    if (this.isPossible && this.figure.opener.isOpen) this.#saver.onChange(isContinuous);
  }

  /** Makes the link open at the moment on screen. A run that is too long for a link has none. */
  async #refresh() {
    const { run, player, program, shown, pair, isRemoved } = this.figure;
    const { frame } = run;
    // A narrow figure's switch may be showing the first ending, while its run stays in the second.
    const earlier = pair?.view === "earlier" ? pair.shown?.frame : null;
    const moment = JSON.stringify([run.revision, frame && bookmarkOf(earlier ?? frame)]);
    const isShown = !isRemoved && (shown.parts.has("link") || program);
    // A move that is still being made will end with another change.
    if (!isShown || player.isBusy || moment === this.#moment) return false;

    try {
      /** @type {import("../../engine/worker-host.js").Call} */
      const toLink = ["toLink", player.isFixed ? [] : [true]];
      const calls = earlier ? [seekCall(bookmarkOf(earlier)), toLink] : [toLink];
      const link = (await (earlier && frame ? visit({ frame, run }, calls) : run.all(calls))).at(-1);
      this.fragment = program ? "" : String(link);
      if (program) program.link = program.withProgram("toLink", link);
    } catch (error) {
      if (error instanceof Superseded) return false;
      this.fragment = ""; // a program keeps the last link that worked
    }

    this.#moment = moment;
    this.figure.requestUpdate();
    return true;
  }

  /** @param {boolean} keepsRoom true to hold the link's place while there is none, so that its neighbours stay still */
  render(keepsRoom) {
    if (!this.fragment)
      return keepsRoom
        ? html`<i class="out" slot="out"><svg viewBox="0 0 16 16" aria-hidden="true"></svg></i>`
        : nothing;

    const href = onSite(playgroundUrl(`#${this.fragment}`));
    return html`<a class="out" slot="out" href=${href} target="_blank" rel="noopener" aria-label=${LABEL}
      title=${LABEL} @click=${this.follow}>
      <span>${LABEL}</span>
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M4 12l8-8M5.5 4H12v6.5"></path></svg>
    </a>`;
  }
}
