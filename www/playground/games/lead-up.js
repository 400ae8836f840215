// Plays the player's own moves one after another, so that they see their attack run into a card's rule.

import { delay } from "../../ui/pending.js";

/** @import { Step } from "./steps.js" */

/** How long each move stays on screen, in milliseconds. */
const MOVE_MS = 750;

export class LeadUp {
  /** The index of the step on screen, which is also the number of moves so far. */
  at = 0;

  /**
   * @param {Step[]} steps the opening position, and then the position after each move
   * @param {() => void} onchange
   */
  constructor(steps, onchange) {
    this.steps = steps;
    this.onchange = onchange;
    this.timer = delay(() => this.advance(), MOVE_MS);
  }

  /** The step on screen, or undefined once the last one is over. */
  get step() {
    return this.steps.at(this.at);
  }

  advance() {
    this.at += 1;
    if (this.step) this.timer = delay(() => this.advance(), MOVE_MS);
    this.onchange();
  }

  stop() {
    this.timer.cancel();
    this.at = this.steps.length;
  }
}
