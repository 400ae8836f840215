// Tells the watchdog that a worker is still making progress. Timers can't fire while the worker is computing,
// so the code that does the work has to call `beat` as it goes.

/** @import { BatchView } from "./types" */

/** The time between heartbeats, in milliseconds. They also update an attack's progress bar. */
const INTERVAL_MS = 150;

export class Heartbeat {
  /** @param {(view: BatchView | null) => void} report posts a message to the page */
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
   * Keeps sending heartbeats during asynchronous work, such as a download. They stop if it blocks the thread.
   * @template T
   * @param {() => Promise<T>} work
   */
  async during(work) {
    this.send();
    const timer = setInterval(() => this.send(), INTERVAL_MS);
    try {
      return await work();
    } finally {
      clearInterval(timer);
    }
  }
}
