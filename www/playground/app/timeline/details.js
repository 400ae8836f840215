// Switches the timeline between the compact timeline and the full space-time diagram, and remembers the
// user's choice. A presentation never shows the diagram.

import { track } from "../../../ui/pending.js";
import { storedText, storeText } from "../../../ui/storage.js";

/** @import { Page } from "../../modes/types" */

const KEY = "consensus-playground.details";

export class Details {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.areWanted = Boolean(storedText(KEY));
    /**
     * Renders the diagram. Null until its module has loaded.
     * @type {((app: import("../app.js").App, height?: number) => unknown) | null}
     */
    this.render = null;
  }

  /** True if the diagram should be drawn. */
  get areOpen() {
    const { player, modes, sandbox } = this.page;
    // In the sandbox the diagram replaces the ring, so there the choice only lasts for a visit.
    const isWanted = sandbox.isOpen ? sandbox.picture === "diagram" : this.areWanted;
    const isOpen = player.frame !== null && isWanted && !modes.isProjected;
    if (isOpen && !this.render) this.page.reportErrors(this.load());

    return isOpen && this.render !== null;
  }

  async load() {
    this.render = (await track(import("./diagram.js"))).renderDiagram;
    this.page.redraw();
  }

  toggle() {
    this.areWanted = !this.areWanted;
    storeText(KEY, this.areWanted ? "yes" : "");
    this.page.redraw();
    this.page.player.refresh();
  }
}
