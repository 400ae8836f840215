// Labels the faults that all the runs of a comparison share.

import { listed } from "../../ui/format.js";

/** @import { Comparison } from "../../engine/types" */

/**
 * True if a run hasn't reached a fault yet. A story may be paused at the fault's own time, just before it.
 * @param {number} at
 * @param {Pick<import("../../engine/types").Frame, "at" | "nextAt" | "pause">} frame one run's, with the story's pause
 */
export function isToCome(at, frame) {
  return at > frame.at || (at === frame.at && frame.pause !== null && frame.nextAt === at);
}

/**
 * Returns one fault per instant: all the actions that cause a failure, or else the first of any kind.
 * @param {Comparison["faults"]} faults
 */
export function groupedFaults(faults) {
  const instants = [...new Set(faults.map(({ at }) => at))];
  return instants.map((at) => {
    const actions = faults.filter((fault) => fault.at === at);
    const failures = actions.filter(({ info }) => info.effect === "fault");
    return {
      at,
      isFailure: failures.length > 0,
      text: failures.length > 0 ? listActions(failures) : actions[0].words,
    };
  });
}

/**
 * Lists actions without repeating their verb: "crash a follower and the leader".
 * @param {Comparison["faults"]} actions
 */
function listActions(actions) {
  const parts = actions.map(({ words, info: { kind } }, n) =>
    kind === actions[n - 1]?.info.kind ? words.slice(kind.length + 1) : words,
  );
  return listed(parts);
}
