// Summarises a counterexample in up to three pictures: the step that the missing rule would have prevented,
// its consequence, and the wrong answer that a client finally gets.

import { Engine } from "../../engine/engine.js";
import { startHost } from "../../engine/worker-host.js";
import { findAftermath } from "./aftermath.js";
import { turningPoints } from "./turning-points.js";

/** @import { FoundView, Frame, Info } from "../../engine/types" */
/** @import { Impact } from "../../views/player/violation.js" */

/** @typedef {{ frame: Frame, text: string, impact: Impact | null }} Beat */
/**
 * @typedef {object} Beats
 * @property {Info} info
 * @property {Beat[]} all
 * @property {Impact | null} impact the resulting failure
 * @property {string} run the scenario text up to the last picture
 * @property {number} first the position at which the run starts
 * @property {number | null} broken the position of the violation
 */

/**
 * Replays a counterexample in the background and picks out its key moments.
 * @param {FoundView} found
 * @param {string[]} keys the rules that are off
 * @returns {Promise<Beats>}
 */
export async function findBeats({ text, promise: invariant }, keys) {
  const engine = new Engine(startHost);
  try {
    await engine.open({ text });
    const info = await engine.do("info");
    const { first, fork, wouldHave, broken, impact } = await turningPoints(engine, keys, invariant);

    const forbidden =
      fork === null ? [] : [{ frame: await frameAt(engine, fork), text: wouldHave, impact: null }];
    const happened = await frameAt(engine, broken ?? first);
    const end = await findAftermath(engine, happened);

    const consequence = { frame: happened, text: impact?.harm ?? "", impact: end ? null : impact };
    const aftermath = end && { ...end, text: end.text || end.impact.how };
    const isSame = aftermath?.frame.position === happened.position;
    const all = [...forbidden, ...(isSame ? [] : [consequence]), ...(aftermath ? [aftermath] : [])];
    const run = end && !isSame ? await engine.do("text") : text;

    return { info, all, impact: end?.impact ?? impact, run, first, broken };
  } finally {
    engine.close();
  }
}

/**
 * @param {Engine} engine
 * @param {number} position
 */
async function frameAt(engine, position) {
  const [, frame] = await engine.all([["seek", [position]], ["frame"]]);
  return /** @type {Frame} */ (frame);
}
