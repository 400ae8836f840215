// The base class for modes that open runs of their own and then return the user to the original run.

/** @import { Source } from "../../engine/engine.js" */
/** @import { Page } from "./types" */

export class VisitingMode {
  /** True to return to the user's own branch, and not to the story that they left. */
  keepsBranch = false;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    /** True while the mode is opening a run itself, which must not end the mode. */
    this.isOpening = false;
  }

  /** @param {Source} source */
  async visit(source, addsHistory = true) {
    this.isOpening = true;
    try {
      return await this.page.runMode.visit(source, { keepsBranch: this.keepsBranch, addsHistory });
    } finally {
      this.isOpening = false;
    }
  }

  /** Called when another run opens. */
  leave() {
    if (this.isOpening) return;
    this.close();
    this.page.redraw();
  }

  /** Stops any work in progress. Subclasses override this. */
  close() {}

  /** Returns to the user's original run. */
  async dismiss() {
    const { runMode } = this.page;
    this.leave();
    if (runMode.returnPoint) await runMode.restore(runMode.returnPoint);
  }
}
