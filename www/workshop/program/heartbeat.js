// Tells the watchdog that a worker is still making progress. Timers can't fire while the worker is computing,
// so the code that does the work has to call `beat` as it goes.

/** @import { BatchView } from "./types" */

/** The time between heartbeats, in milliseconds. They also update an attack's progress bar. */
const INTERVAL_MS = 150;

/** Pauses the watchdog until the next heartbeat. */
export const PAUSE = "pause";

/** @typedef {(progress: BatchView | typeof PAUSE | null) => void} Report posts a message to the page */

export class Heartbeat {
  /** @param {Report} report */
  constructor(report) {
    this.report = report;
    this.sentAt = Number.NEGATIVE_INFINITY;
    /**
     * The state of the current batch, which is sent with each heartbeat.
     * @type {BatchView | null}
     */
    this.view = null;
  }

  /** Sends a heartbeat if one is due. */
  beat() {
    if (performance.now() - this.sentAt >= INTERVAL_MS) this.send();
  }

  send() {
    this.sentAt = performance.now();
    this.report(this.view);
  }

  /**
   * Pauses the watchdog during work that runs none of the program, such as downloading and compiling.
   * @template T
   * @param {() => Promise<T>} work
   */
  async unwatched(work) {
    this.report(PAUSE);
    try {
      return await work();
    } finally {
      this.send();
    }
  }
}
