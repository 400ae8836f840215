// Runs a test runner and reads its output: the progress, the failures and the number of tests in its summary.

import { stripVTControlCharacters } from "node:util";
import { cargoStatus, WITH_PROGRESS } from "../cargo.mjs";
import { print, showProgress } from "../progress.mjs";
import { exitCode } from "../tools.mjs";

/**
 * @typedef {object} Tally
 * @property {number} passed
 * @property {number} failed
 * @property {number} [skipped] the tests that this machine couldn't run
 * @property {string} [report] the failures in full, or why tests were skipped
 */

/** @type {Tally} */
export const NONE = { passed: 0, failed: 0 };

/** Summary lines of Cargo, Vitest, Playwright and Node's test runner. */
const SUMMARY = /^test result: |^ +Tests {2}|^ {2}\d+ (passed|failed)\b|^ℹ (pass|fail) \d+$/;

/** Their lines for a single test. */
const PASSED = /^test .* \.\.\. ok$|^ *(✓|✔|ok) /;
const FAILED = /^test .* \.\.\. FAILED$|^ *(×|✘|x) .* [>›] /;

/** Cargo's other lines that say nothing about a failure. */
const ROUTINE =
  /^test result: ok|^test .* \.\.\. ignored|^running \d+ tests?$|^ +(Running|Doc-tests) |^all doctests ran/;

/**
 * @param {Tally} a
 * @param {Tally} b
 */
export const add = (a, b) => ({
  passed: a.passed + b.passed,
  failed: a.failed + b.failed,
  skipped: (a.skipped ?? 0) + (b.skipped ?? 0),
});

/** @param {Tally} tally */
export const formatTally = ({ passed, failed, skipped }) =>
  `${passed} passed, ${failed} failed${skipped ? `, ${skipped} skipped` : ""}`;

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
  const passed = count(/\d+(?= passed)|(?<=pass )\d+/);
  return { passed, failed: code === 0 ? 0 : Math.max(failed, 1) };
}

/**
 * Returns a runner's output without the lines about what went well.
 * @param {string[]} lines
 */
export function failuresIn(lines) {
  const kept = lines.filter((line) => !PASSED.test(line) && !ROUTINE.test(line));
  return kept
    .join("\n")
    .replace(/\n{3,}/g, "\n\n")
    .trim();
}

/**
 * Runs a test runner or a linter, showing its progress, and returns its tally.
 * @param {string[]} command
 * @param {Record<string, string>} [env]
 */
export const runTests = (command, env) => startTests(command, env)();

/**
 * Starts a test runner in the background, where it shows nothing.
 * @param {string[]} command
 * @param {Record<string, string>} [env]
 * @returns {() => Promise<Tally>} shows the progress from then on, and returns the tally at the end
 */
export function startTests(command, env = {}) {
  /** @type {string[]} */
  const lines = [];
  let passed = 0;
  let isShown = false;

  const onLine = (/** @type {string} */ styled) => {
    const line = stripVTControlCharacters(styled);
    const status = cargoStatus(line);
    if (!status) lines.push(line);
    if (PASSED.test(line)) passed += 1;
    if (!isShown) return;

    if (FAILED.test(line)) print(`  ${line.trim()}`);
    else if (status?.text) showProgress(status.text);
    else if (passed > 0) showProgress(`${passed} passed so far`);
  };

  const options = {
    env: { ...(command[0] === "cargo" && WITH_PROGRESS), ...env },
    onStdout: onLine,
    onStderr: onLine,
  };
  const code = exitCode(command, options).catch(({ message }) => {
    lines.push(message);
    return 1;
  });

  return async () => {
    isShown = true;
    const tally = tallyOf(lines, await code);
    return tally.failed > 0 ? { ...tally, report: failuresIn(lines) } : tally;
  };
}
