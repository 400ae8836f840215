// Extracts what the comparison lanes show: each run's leaders up to the time the user has seen, and the
// faults that all runs share.

import { lanesOf } from "../../views/timeline/window.js";

/** @import { Comparison, TimelineWindow } from "../../engine/types" */

/**
 * A period during which one server was leader.
 * @typedef {{ name: string, from: number, to: number }} Leadership
 */

/** Matches the actions that cause a failure, as opposed to a recovery. */
const FAILURE = /^(cut|crash|partition|drop|wipe)\b/;

/**
 * Returns the leadership periods in order, up to the time `seen`.
 * @param {Pick<TimelineWindow, "lanes" | "to">} window
 * @param {number} seen
 * @returns {Leadership[]}
 */
export function leadershipsOf(window, seen) {
  /** @type {Leadership[]} */
  const leaderships = [];
  const segments = lanesOf(window).filter(({ leads, from }) => leads && from < seen);

  for (const { lane, from, to: end } of segments.sort((a, b) => a.from - b.from)) {
    const name = `n${lane + 1}`;
    const to = Math.min(end, seen);
    const last = leaderships.findLast((leadership) => leadership.name === name);
    if (last && last.to >= from) last.to = Math.max(last.to, to);
    else leaderships.push({ name, from, to });
  }

  return leaderships;
}

/**
 * Formats an action for display. It names roles, because the affected server differs between protocols.
 * @param {string} text
 */
function formatAction(text) {
  return text
    .replaceAll("->", " → ")
    .replaceAll(/\bfollower\.\d+/g, "a follower")
    .replaceAll(/\bleader\b/g, "the leader");
}

/**
 * Returns one fault per instant: all the actions that cause a failure, or else the first of any kind.
 * @param {Comparison["faults"]} faults
 */
export function groupedFaults(faults) {
  const instants = [...new Set(faults.map(({ at }) => at))];
  return instants.map((at) => {
    const labels = faults.filter((fault) => fault.at === at).map(({ text }) => formatAction(text));
    const failures = labels.filter((text) => FAILURE.test(text));
    return { at, isFailure: failures.length > 0, text: failures.length > 0 ? listed(failures) : labels[0] };
  });
}

/**
 * Lists actions without repeating their verb: "crash a follower and the leader".
 * @param {string[]} actions
 */
function listed(actions) {
  const verbOf = (/** @type {string} */ action) => action.split(" ")[0];
  const parts = actions.map((action, n) =>
    n > 0 && verbOf(action) === verbOf(actions[n - 1]) ? action.slice(verbOf(action).length + 1) : action,
  );
  return new Intl.ListFormat("en-GB").format(parts);
}
