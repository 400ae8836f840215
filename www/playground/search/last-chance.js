// Answers “When was it too late?”. The run is replayed many times, so this belongs in the search worker.

/** @import { FuturesConstructor } from "../../engine/types" */

/**
 * The last moment at which the protocol's own rules would have saved a run, and what happened there instead.
 * @typedef {{ position: number, sentence: string }} LastChance
 */

/** @param {FuturesConstructor} Futures */
export function lastChanceService(Futures) {
  return {
    /**
     * Throws if the run doesn't violate an invariant.
     * @param {string} text the scenario
     * @param {number} [until] the last position to consider, which defaults to the end of the script
     * @returns {LastChance | null}
     */
    lastChance(text, until) {
      // The engine finds this moment by replaying the run, so no random future has to be played.
      const futures = Futures.ofText(text, until);
      const { turn, moments } = futures.view();
      futures.free();
      if (!turn) return null;

      const [index, sentence] = turn;
      return { position: moments[index].position, sentence };
    },
  };
}
