// The built-in protocol comparisons, which are also lessons, and the default choice of protocols to compare.

import { PROTOCOLS } from "./protocols.js";
import ready from "./starts/comparisons/ready.txt?raw";
import usual from "./starts/comparisons/usual.txt?raw";

/** @type {Record<string, ScenarioFile>} */
const TEXTS = import.meta.glob("../lessons/three-protocols/*.scenario", {
  eager: true,
  query: "?raw",
});
/** The protocols that are compared by default, in this order. */
const DEFAULTS = usual.trim().split(/\s+/);
/** The maximum number of protocols to compare with the first. */
export const MAX_COMPARED = 2;

/** The built-in comparisons in order, each with its title and scenario text. */
export const COMPARISONS = ready
  .trim()
  .split(/\s+/)
  .map((key) => {
    const { title, default: text } = TEXTS[`../lessons/three-protocols/${key}.scenario`];
    return { key, title, text };
  });

/**
 * Returns the protocols that a protocol is compared with by default.
 * @param {string} key
 */
export function defaultComparison(key) {
  return DEFAULTS.filter((other) => other !== key).slice(0, MAX_COMPARED);
}

/**
 * Returns all the other protocols.
 * @param {string} key
 */
export function othersThan(key) {
  return PROTOCOLS.filter((other) => other.key !== key);
}

/**
 * Returns the edit that extends the user's scenario to the time they had watched, and then until each compared
 * protocol has a leader. Without this, the scenario would end at its last action.
 * @param {number} at how far the user had watched, in microseconds
 * @param {boolean} hasLeader false if the protocol's servers only lead when a client asks them
 */
export function toWatchedTime(at, hasLeader) {
  return { add: [{ at: Math.floor(at) }, ...(hasLeader ? [{ untilLeader: 5_000_000 }] : [])] };
}
