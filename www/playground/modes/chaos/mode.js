// The “Random faults” mode. It injects faults into the current run until the user stops it or opens another
// run, or the run reaches a limit.

import { performOffer } from "../../../views/player/controls.js";
import { Chaos } from "./chaos.js";

/** @import { Frame } from "../../../engine/types" */
/** @import { Page } from "../types" */

export class ChaosMode {
  memory = {};
  /** @param {Pick<Page, "player" | "fail" | "redraw">} page */
  constructor(page) {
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
    return performOffer(player, "play");
  }

  leave() {
    this.chaos?.end();
    this.chaos = null;
    this.page.redraw();
  }

  /** @param {Frame} frame */
  onFrame(frame) {
    if (frame.ended) return this.leave();

    // The faults fit the frame, so the engine only refuses one at a limit, and it would refuse the rest too.
    this.chaos?.injectIfDue().catch((error) => {
      this.leave();
      this.page.fail("Random faults stopped", error);
    });
  }
}
