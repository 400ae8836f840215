// The worker's side of futures.js. It simulates its share of the possible futures of one run at a time.

/** @import { Futures, FuturesConstructor, FuturesView, NamedBranch } from "../../engine/types" */

/**
 * The curve so far, and the futures in the next batch that failed. `broken` is null when no batches remain.
 * @typedef {{ view: FuturesView, broken: number[] | null }} Batch
 */

/** @param {FuturesConstructor} maker */
export function futuresSession(maker) {
  /** @type {Futures | null} */
  let futures = null;
  return {
    /**
     * @param {string} text the scenario
     * @param {number} [until] the position to stop at
     */
    open(text, until) {
      futures?.free();
      futures = maker.ofText(text, until);
    },
    /**
     * Records the results of the previous batch and simulates one share of the next.
     * @param {number[]} broken
     * @param {number} part
     * @param {number} of
     * @returns {Batch | null}
     */
    play(broken, part, of) {
      if (!futures) return null;
      const isPlaying = futures.take(broken);
      return { view: futures.view(), broken: isPlaying ? Array.from(futures.play(part, of)) : null };
    },
    /**
     * @param {number} position
     * @returns {NamedBranch[]}
     */
    pair: (position) => futures?.pair(position) ?? [],
  };
}
