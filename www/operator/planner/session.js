// Simulates a plan in short slices, normally in a worker, so that an edit never waits for the previous plan.

import { isFatal, messageOf } from "../../engine/errors.js";
import { loadPlanner } from "../../engine/load-wasm.js";

/** @import { PlanAnswer as Answer, PlannerEngine } from "../../engine/types" */

/**
 * @typedef {object} Progress
 * @property {Answer} answer the results so far
 * @property {boolean} isDone
 * @property {string} [rejection] why an edit wasn't applied
 */

const SLICE_MS = 120;
/** The number of trials between checks of the clock. */
const TRIALS_PER_BATCH = 10;

export class PlanSession {
  /** @param {PlannerEngine} engine */
  constructor({ Planner }) {
    this.Planner = Planner;
    /** @type {InstanceType<PlannerEngine["Planner"]> | null} */
    this.planner = null;
  }

  choices() {
    return this.Planner.choices();
  }

  /**
   * Starts on a plan from a link. If it has mistakes, the answer lists them.
   * @param {string} text
   */
  load(text) {
    this.close();
    this.planner = new this.Planner(text);
    return this.advance();
  }

  /**
   * Switches to an edited plan, or carries on with the current one if the edit is invalid.
   * @param {string} text
   * @returns {Progress | null}
   */
  edit(text) {
    let rejection = "";
    try {
      this.planner?.turnTo(text);
    } catch (error) {
      if (isFatal(error)) throw error;
      rejection = messageOf(error);
    }

    const progress = this.advance();
    return progress && { ...progress, rejection };
  }

  /**
   * Simulates for one slice.
   * @returns {Progress | null}
   */
  advance() {
    const { planner } = this;
    if (!planner) return null;

    const end = performance.now() + SLICE_MS;
    let isDone = false;
    while (!isDone && performance.now() < end) isDone = planner.work(TRIALS_PER_BATCH);
    return { answer: planner.answer(), isDone };
  }

  /** Returns the slowest crash as a scenario. */
  worst() {
    return this.planner?.worst();
  }

  close() {
    this.planner?.free();
    this.planner = null;
  }
}

export const openSession = async () => new PlanSession(await loadPlanner());
