// Runs named steps one after another, then prints a line for each and the total.

import { say, UserError } from "../tools.mjs";
import { add, formatTally, NONE } from "./tally.mjs";

/** @typedef {() => Promise<import("./tally.mjs").Tally>} Step */

/** Runners end with their failures, so this many lines are repeated after the later steps have buried them. */
const REPEATED_LINES = 80;

/**
 * Runs all the steps, even after a failure, and sets the process's exit code.
 * @param {Record<string, Step>} steps
 * @param {string[]} names
 */
export async function runSteps(steps, names) {
  const unknown = names.find((name) => !Object.hasOwn(steps, name));
  if (unknown)
    throw new UserError(`unknown check \`${unknown}\`; choose from ${Object.keys(steps).join(", ")}`);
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
    const seconds = `${Math.round((performance.now() - startedAt) / 1000)} s`;
    const result =
      tally.failed > 0 ? `✗ ${tally.failed} failed` : `✓ ${tally.passed > 0 ? `${tally.passed} tests` : ""}`;
    const flaky = tally.flaky ? `, ${tally.flaky} flaky` : "";
    rows.push(`${name.padEnd(13)}${seconds.padStart(7)}  ${result}${flaky}`.trimEnd());
    total = add(total, tally);
    if ((tally.failed > 0 || tally.flaky) && tally.output && name !== names.at(-1)) {
      repeated.push(`\nThe end of the output of \`${name}\`:`, ...tally.output.slice(-REPEATED_LINES));
    }
  }
  for (const line of repeated) console.log(line);
  console.log(`\n${rows.join("\n")}\n\n${formatTally(total)}`);
  process.exitCode = total.failed > 0 ? 1 : 0;
}
