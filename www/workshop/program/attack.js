// Attacks a program from the page, using all the cores that the browser offers.

import { startProgramWorker } from "../../workers.js";
import { attackWith } from "./coordinator.js";

/** @import { AttackOptions, Program } from "./types" */

/**
 * Each worker has its own engine, interpreter and cache, so a device gets at most this many for each gigabyte
 * of its memory. Browsers report at most 8 GB, and some report nothing.
 */
const WORKERS_PER_GB = 2;
const ASSUMED_GB = 4;

/**
 * Searches for a run that breaks a program. Rejects with the signal's reason if it is cancelled.
 * @param {Program} program
 * @param {AttackOptions} [options]
 */
export function attack(program, options = {}) {
  const { hardwareConcurrency, deviceMemory = ASSUMED_GB } = /** @type {*} */ (navigator);
  const size = Math.min(hardwareConcurrency || 2, Math.ceil(deviceMemory * WORKERS_PER_GB));
  return attackWith({ connect: startProgramWorker, size }, program, options);
}
