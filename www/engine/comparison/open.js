// Opens side-by-side comparisons. This module is loaded on demand, when the first comparison is opened.

import { loadSearch } from "../load-wasm.js";
import { BranchSides } from "./branches.js";
import { comparisonRun } from "./run.js";

/** @import { NamedBranch, RunConstructor } from "../types" */

/**
 * Rewrites a scenario so that it is compared with the given protocols. An empty list removes the comparison.
 * @param {string} text
 * @param {string[]} others
 */
export async function withOthers(text, others) {
  return (await loadSearch()).Beside.lay(text, others);
}

/**
 * Runs a scenario with every protocol it names. The repeats with other seeds are left until the runs are on screen.
 * @param {string} text
 */
export async function runComparison(text) {
  const sides = (await loadSearch()).Beside.fromText(text);
  return comparisonRun(sides, sides.draft());
}

/**
 * @param {RunConstructor} maker
 * @param {NamedBranch[]} branches
 * @param {{ time: number, steps: number }} seen
 */
export function runOfBranches(maker, branches, seen) {
  return comparisonRun(new BranchSides(maker, branches, seen));
}
