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
 * Formats an action for display. It names roles, because the affected server differs between protocols.
 * @param {string} text
 */
function formatAction(text) {
  return text
    .replaceAll("->", " → ")
    .replaceAll(/\bfollower\.\d+/g, "a follower")
    .replaceAll(/\bleader(?= [nc]\d)/g, "leader and") // or else “the leader n1” would be one server
    .replaceAll(/\bleader\b/g, "the leader");
}

/**
 * Returns one fault per instant: all the actions that cause a failure, or else the first of any kind.
 * @param {Comparison["faults"]} faults
 */
export function groupedFaults(faults) {
  const instants = [...new Set(faults.map(({ at }) => at))];
  return instants.map((at) => {
    const actions = faults.filter((fault) => fault.at === at);
    const failures = actions
      .filter(({ info }) => info.effect === "fault")
      .map(({ text }) => formatAction(text));
    return {
      at,
      isFailure: failures.length > 0,
      text: failures.length > 0 ? listActions(failures) : formatAction(actions[0].text),
    };
  });
}

/**
 * Lists actions without repeating their verb: "crash a follower and the leader".
 * @param {string[]} actions
 */
function listActions(actions) {
  const verbOf = (/** @type {string} */ action) => action.split(" ")[0];
  const parts = actions.map((action, n) =>
    n > 0 && verbOf(action) === verbOf(actions[n - 1]) ? action.slice(verbOf(action).length + 1) : action,
  );
  return listed(parts);
}
