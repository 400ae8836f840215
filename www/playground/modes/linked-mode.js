// The base class for modes that replace the run and have their own links, such as the planner and the games.

import { start } from "../../content/scenarios.js";
import { addStyles } from "../../ui/element.js";
import { NAME } from "../../views/player/captions.js";

/** @import { Page } from "./types" */

export class LinkedMode {
  replacesRun = true;

  /**
   * @param {Page} page
   * @param {string} title
   * @param {import("lit").CSSResult} styles styles for the content that the mode adds to the story bar
   */
  constructor(page, title, styles) {
    this.page = page;
    this.title = title;
    this.styles = styles;
  }

  /** Replaces whatever is on screen. */
  async replaceScreen() {
    const { firstScreen, modes, address, sandbox, runMode } = this.page;
    firstScreen.end();
    await modes.revealRun();
    address.cancelWrite();
    sandbox.close();
    if (runMode.bar) addStyles(runMode.bar.renderRoot, this.styles);
  }

  /** Sets the document title, even if no run has been opened yet. */
  setDocumentTitle() {
    document.title = `${this.title} · ${NAME}`;
  }

  /**
   * Opens a run in the playground. The browser's Back button returns to this mode.
   * @param {string} text
   */
  async openRun(text) {
    const { address, openText } = this.page;
    address.step(address.fragment);
    await openText(text, true, false);
  }

  /** Stops any work in progress. Subclasses override this. */
  leave() {}

  /** Returns to the previous run, or opens the first scenario if there wasn't one. */
  async dismiss() {
    this.leave();
    if (!this.page.player.frame) await this.page.openText(start(), true, false);
  }
}
