// In manual mode the clock is stopped, and the user decides which message is delivered and which timer fires.

/** @import { Frame } from "./types" */
/** @import { Call } from "./worker-host.js" */

const HOLDS = ["messages *", "timers"];

/**
 * True in manual mode.
 * @param {Frame} frame
 */
export function isManual({ holds }) {
  return HOLDS.every((what) => holds.includes(`hold ${what}`));
}

/**
 * Returns the calls that switch manual mode on or off.
 * @param {Frame} frame
 * @param {boolean} on
 * @returns {Call[]}
 */
export function manualModeCalls({ holds }, on) {
  return HOLDS.filter((what) => holds.includes(`hold ${what}`) !== on).map((what) => [
    "act",
    [`${on ? "hold" : "release"} ${what}`],
  ]);
}
