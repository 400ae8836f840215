// The sandbox's playback rate, as a fraction of real time. The rate is constant, so that timers and latencies
// can be compared by eye. An experiment is paced by its events instead, like a story.

import { EVEN_RATE } from "../../views/player/time/pacing.js";

/** @import { Player } from "../../views/player/player.js" */

export const RATES = [0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1];
export const DEFAULT_RATE = 0.1;
/** An experiment has no captions between its steps, so it plays more slowly than a story. */
const PACED_SPEED = 0.6;

/**
 * Returns the entry of `RATES` that is closest to the player's speed.
 * @param {Player} player
 */
export function rateOf({ speed }) {
  const distance = (/** @type {number} */ rate) => Math.abs(Math.log(rate / (speed * EVEN_RATE)));
  return RATES.reduce((best, rate) => (distance(rate) < distance(best) ? rate : best));
}

/**
 * @param {Player} player
 * @param {number} rate
 */
export function setRate(player, rate) {
  player.setSpeed(rate / EVEN_RATE, true);
}

/**
 * Plays slowly while messages change something, and quickly in between.
 * @param {Player} player
 */
export function setPaced(player) {
  player.setSpeed(PACED_SPEED);
}

/**
 * Moves to the next faster or slower rate, if there is one.
 * @param {Player} player
 * @param {1 | -1} direction
 */
export function shiftRate(player, direction) {
  const rate = rateOf(player);
  setRate(player, RATES[RATES.indexOf(rate) + direction] ?? rate);
}
