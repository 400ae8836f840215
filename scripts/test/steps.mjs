// Runs named steps one after another, then prints a line for each and the total.

import { say, UserError } from "../tools.mjs";
import { add, formatTally, NONE } from "./tally.mjs";

/** @typedef {() => Promise<import("./tally.mjs").Tally>} Step */

/** Runners end with their failures, so this many lines are repeated after the later steps have buried them. */
const REPEATED_LINES = 80;

/** The summary's first column fits the longest step name, `other-libraries`. */
const NAME_WIDTH = 15;

/** Former names of steps, which the commands still accept. */
const ALIASES = new Map([["beside", "other-libraries"]]);

/**
 * Returns the current name of a step.
 * @param {string} name
 */
export function currentName(name) {
  return ALIASES.get(name) ?? name;
}

/**
 * Throws if one of the names isn't a step.
 * @param {Record<string, Step>} steps
 * @param {string[]} names
 */
export function checkNames(steps, names) {
  const unknown = names.find((name) => !Object.hasOwn(steps, name));
  if (unknown)
    throw new UserError(`unknown check \`${unknown}\`; choose from ${Object.keys(steps).join(", ")}`);
}

/**
 * Runs all the steps, even after a failure, and sets the process's exit code.
 * @param {Record<string, Step>} steps
 * @param {string[]} names
 */
export async function runSteps(steps, names) {
  const rows = [];
  const repeated = [];
  let total = NONE;
  for (const name of names) {
    say(name);
    const startedAt = performance.now();
    /** @type {import("./tally.mjs").Tally} */
    const tally = await steps[name]().catch((error) => {
      console.error(error instanceof UserError ? `✗ ${error.message}` : error);
      return { passed: 0, failed: 1 };
    });
    const seconds = secondsSince(startedAt);
    const result =
      tally.failed > 0 ? `✗ ${tally.failed} failed` : `✓ ${tally.passed > 0 ? `${tally.passed} tests` : ""}`;
    rows.push(rowOf(name, seconds, result));
    total = add(total, tally);
    if (tally.failed > 0 && tally.output && name !== names.at(-1)) {
      repeated.push(`\nThe end of the output of \`${name}\`:`, ...tally.output.slice(-REPEATED_LINES));
    }
  }
  rows.push(rowOf("total", secondsSince(0), "")); // including the installation
  for (const line of repeated) console.log(line);
  console.log(`\n${rows.join("\n")}\n\n${formatTally(total)}`);
  process.exitCode = total.failed > 0 ? 1 : 0;
}

/** @param {number} startedAt milliseconds since this process started */
function secondsSince(startedAt) {
  return Math.round((performance.now() - startedAt) / 1000);
}

/**
 * @param {string} name
 * @param {number} seconds
 * @param {string} result
 */
function rowOf(name, seconds, result) {
  return `${name.padEnd(NAME_WIDTH)}${String(seconds).padStart(5)} s  ${result}`.trimEnd();
}
