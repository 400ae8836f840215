// The “Random faults” mode. It injects faults into the current run until the user stops it or opens another
// run.

import { Chaos } from "./chaos.js";

/** @import { Page } from "../types" */

export class ChaosMode {
  /** @param {Pick<Page, "player" | "fail" | "redraw">} page */
  constructor(page) {
    this.needsTime = true;
    this.page = page;
    /** @type {Chaos | null} */
    this.chaos = null;
    this.seed = 0;
  }

  get isOpen() {
    return this.chaos !== null;
  }

  open() {
    const { player, redraw } = this.page;
    this.seed += 1;
    this.chaos = new Chaos(player, this.seed);
    redraw();
  }

  leave() {
    this.chaos?.end();
    this.chaos = null;
    this.page.redraw();
  }

  onFrame() {
    this.chaos?.follow().catch((error) => this.page.fail("", error));
  }
}
