// Counts passed and failed tests by reading the summary that each test runner prints.

import { stripVTControlCharacters } from "node:util";
import { exitCode } from "../tools.mjs";

/**
 * @typedef {object} Tally
 * @property {number} passed
 * @property {number} failed
 * @property {number} [flaky] how many of the passed tests needed a second attempt
 * @property {string[]} [output] the lines that the runner printed
 */

/** @type {Tally} */
export const NONE = { passed: 0, failed: 0 };

/** Summary lines of Cargo, Vitest, Playwright and Node's test runner. */
const SUMMARY = /^test result: |^ +Tests {2}|^ {2}\d+ (passed|failed|flaky)\b|^ℹ (pass|fail) \d+$/;

/**
 * @param {Tally} a
 * @param {Tally} b
 */
export const add = (a, b) => ({ passed: a.passed + b.passed, failed: a.failed + b.failed });

/** @param {Tally} tally */
export const formatTally = ({ passed, failed }) => `${passed} passed, ${failed} failed`;

/**
 * Totals a runner's output. A run that fails without reporting a failed test, such as a compile error, counts as one
 * failure.
 * @param {string[]} lines
 * @param {number} code the runner's exit code
 * @returns {Tally}
 */
export function tallyOf(lines, code) {
  const summaries = lines.map(stripVTControlCharacters).filter((line) => SUMMARY.test(line));
  const count = (/** @type {RegExp} */ pattern) =>
    summaries.reduce((sum, line) => sum + Number(pattern.exec(line)?.[0] ?? 0), 0);
  const failed = count(/\d+(?= failed)|(?<=fail )\d+/);
  const passed = count(/\d+(?= passed| flaky)|(?<=pass )\d+/);
  const flaky = count(/\d+(?= flaky)/);
  return { passed, failed: code === 0 ? 0 : Math.max(failed, 1), ...(flaky > 0 && { flaky }) };
}

/**
 * Runs a test runner or a linter, showing its output, and returns its tally.
 * @param {string[]} command
 * @param {Record<string, string>} [env]
 */
export async function runTests(command, env = {}) {
  /** @type {string[]} */
  const lines = [];
  const onStdout = (/** @type {string} */ line) => {
    console.log(line);
    lines.push(line);
  };
  return { ...tallyOf(lines, await exitCode(command, { env, onStdout })), output: lines };
}
