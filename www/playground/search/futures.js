// Computes the “When was it too late?” curve. Two workers simulate a run's possible futures, each taking a
// share of every batch. The result doesn't depend on the number of workers.

import { Remote } from "../../engine/worker/remote.js";
import { track } from "../../ui/pending.js";
import { startSearchWorker } from "../../workers.js";
import { futuresSession } from "./futures-session.js";

/** @import { FuturesView, NamedBranch } from "../../engine/types" */
/** @import { Batch } from "./futures-session.js" */

const WORKERS = 2;

export class RunFutures {
  /** @param {(view: FuturesView) => void} onview called as the curve grows */
  constructor(onview) {
    this.onview = onview;
    this.isClosed = false;
    this.workers = Array.from({ length: WORKERS }, () => new Remote(startSearchWorker, simulateOnMainThread));
  }

  /**
   * Simulates all the futures.
   * @param {string} text the run's scenario
   * @param {number} [until] the last position to consider
   */
  async play(text, until) {
    const { workers } = this;
    try {
      await Promise.all(workers.map((worker) => worker.call("open", text, until)));

      /** @type {number[] | null} */
      let broken = [];
      while (broken && !this.isClosed) {
        const last = broken;
        /** @type {Batch[]} */
        const parts = await Promise.all(
          workers.map((worker, n) => worker.call("play", last, n, workers.length)),
        );
        if (!this.isClosed) this.onview(parts[0].view);
        broken = parts[0].broken && parts.flatMap((part) => part.broken ?? []);
      }
    } catch (error) {
      if (!this.isClosed) throw error; // errors after closing are expected
    }
  }

  /**
   * Returns one future that fails and one that doesn't.
   * @param {number} position
   * @returns {Promise<NamedBranch[]>}
   */
  pair(position) {
    return this.workers[0].call("pair", position);
  }

  close() {
    this.isClosed = true;
    for (const worker of this.workers) worker.close();
  }
}

/** Simulates the futures on the main thread, for pages that can't start a worker. */
async function simulateOnMainThread() {
  const { loadSearch } = await track(import("../../engine/load-wasm.js"));
  return futuresSession((await loadSearch()).Futures);
}
