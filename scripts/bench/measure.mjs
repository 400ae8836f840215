// Shared benchmark helpers: timing, seeded random numbers and the results table.

import { loadavg } from "node:os";

/**
 * How many times a percentile is measured. The best is reported, since background load only makes it worse.
 */
export const RUNS = 5;

/**
 * The number of rounds in a comparison. Each round should take only a few milliseconds, so that some rounds
 * run undisturbed even on a busy machine.
 */
export const TURNS = 100;

/**
 * Returns each task's fastest time in milliseconds. The tasks are interleaved, so that background load
 * affects them equally.
 * @param {(() => unknown)[]} tasks
 * @param {number} [turns]
 */
export function bestOf(tasks, turns = TURNS) {
  const best = tasks.map(() => Number.POSITIVE_INFINITY);
  for (let turn = 0; turn < turns; turn += 1) {
    tasks.forEach((task, n) => {
      const start = performance.now();
      task();
      best[n] = Math.min(best[n], performance.now() - start);
    });
  }
  return best;
}

/**
 * Returns the p95 time of a call in milliseconds, taking the best of `RUNS` batches.
 * @param {number} calls the number of calls per batch
 * @param {() => unknown} call
 */
export function bestP95(calls, call) {
  const times = [];
  for (let run = 0; run < RUNS; run += 1) {
    times.push(
      Array.from({ length: calls }, () => {
        const start = performance.now();
        call();
        return performance.now() - start;
      }),
    );
  }
  return bestOfP95s(times);
}

/**
 * Like `bestP95`, but for times that have already been measured.
 * @param {number[][]} runs
 */
export const bestOfP95s = (runs) => Math.min(...runs.map((times) => quantile(times, 0.95)));
/** @param {number[][]} runs */
export const bestOfMedians = (runs) => Math.min(...runs.map((times) => quantile(times, 0.5)));

/**
 * @param {number[]} times
 * @param {number} share from 0 to 1
 */
const quantile = (times, share) => times.toSorted((a, b) => a - b)[Math.floor(times.length * share)];

/**
 * Returns a generator of pseudorandom integers below `limit`. It always produces the same sequence.
 * @param {number} limit
 */
export function seededRandom(limit) {
  let state = 7;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state % limit;
  };
}

/** @typedef {{ label: string, met: (value: number) => boolean }} Target */

/** @type {(limit: number) => Target} */
export const atMost = (limit) => ({ label: `≤ ${formatNumber(limit)}`, met: (value) => value <= limit });
/** @type {(limit: number) => Target} */
export const atLeast = (limit) => ({ label: `≥ ${formatNumber(limit)}`, met: (value) => value >= limit });

/** A table of measurements, showing whether each one met its target. */
export class Table {
  rows = [["measurement", "result", "target", "verdict"]];

  /**
   * @param {string} name
   * @param {number} value
   * @param {string} [unit]
   * @param {Target} [target]
   */
  row(name, value, unit = "", target = undefined) {
    const verdict = target ? (target.met(value) ? "met" : "MISSED") : "";
    this.rows.push([name, `${formatNumber(value)} ${unit}`.trim(), target?.label ?? "", verdict]);
  }

  /** @param {string} title */
  print(title) {
    const widths = this.rows[0].map((_, column) => Math.max(...this.rows.map((row) => row[column].length)));
    const lines = this.rows.map(([name, value, target, verdict]) =>
      [name.padEnd(widths[0]), value.padStart(widths[1]), target.padStart(widths[2]), verdict]
        .join("  ")
        .trimEnd(),
    );
    console.log(`\n${title} (load average ${loadavg()[0].toFixed(2)})\n\n${lines.join("\n")}\n`);
  }
}

/** @param {number} value */
const formatNumber = (value) =>
  value.toLocaleString("en", { maximumFractionDigits: Math.abs(value) < 100 ? 1 : 0 });
