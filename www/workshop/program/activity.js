// Detects a program that does next to nothing. Such a program keeps every safety invariant, so it would pass the
// stages that don't check progress.

import { playToViolation } from "./failure.js";
import { STAGES } from "./stages.js";

/** @import { Mistake, ProgramEngine, Stage, StageKey } from "./types" */

/** The longest time that any stage allows for progress. */
const PATIENCE_SECONDS = 25;

const NEVER_ANSWERS =
  `The program didn't answer a single write in ${PATIENCE_SECONDS} s without faults, so passing this stage ` +
  'would show nothing. Attack it "with clients" (stage replicate) to see where the write gets stuck.';

/** A liar is only a threat to servers that take part, so each must apply the writes to all of these keys. */
const REQUIRED_KEYS = ["x", "y", "z"];

const DOESNT_REPLICATE =
  `Not every server applied ${REQUIRED_KEYS.length} writes in ${PATIENCE_SECONDS} s without faults, so passing with ` +
  'a liar would show nothing. Attack it "with clients" (stage replicate) to see where the writes get stuck.';

/**
 * Plays some writes without faults or a liar, and returns a mistake if the program does too little with them. Returns
 * null if the attack can check the program, because the stage checks progress or the writes violate an invariant.
 * @param {ProgramEngine} engine holds the program
 * @param {StageKey} stage
 * @param {number} servers the cluster size, or 0 for the stage's smallest
 * @returns {Mistake | null}
 */
export function checkActivity({ Run }, stage, servers) {
  const {
    invariants,
    servers: sizes,
    hasLiar,
  } = /** @type {Stage} */ (STAGES.find(({ key }) => key === stage));
  const keys = invariants.map(({ key }) => key);
  if (keys.includes("progress")) return null;

  const size = servers || sizes[0];
  const timesOut = (/** @type {string[]} */ writtenKeys, /** @type {string} */ goal) => {
    const run = Run.fromText(scenarioOf(size, writtenKeys, goal));
    try {
      return !playToViolation(run, keys) && run.frame().failures.length > 0;
    } finally {
      run.free();
    }
  };
  if (timesOut(["x"], "c1.last == ok")) return { line: 0, column: 0, message: NEVER_ANSWERS };
  if (!hasLiar) return null;

  // The last write isn't required, because a server may only learn of a commit from the next command.
  const names = Array.from({ length: size }, (_, n) => `n${n + 1}`);
  const applied = names.flatMap((name) => REQUIRED_KEYS.map((key) => `${name}.kv[${key}] == a`));
  const isIdle = timesOut([...REQUIRED_KEYS, "w"], applied.join(" and "));
  return isIdle ? { line: 0, column: 0, message: DOESNT_REPLICATE } : null;
}

/**
 * @param {number} servers
 * @param {string[]} writtenKeys
 * @param {string} goal the condition to wait for
 */
function scenarioOf(servers, writtenKeys, goal) {
  return [
    "consensus 1",
    "protocol program",
    `servers ${servers}`,
    "client-retries 255",
    ...writtenKeys.map((key) => `submit c1 set ${key}=a`),
    `until ${goal} within ${PATIENCE_SECONDS}s\n`,
  ].join("\n");
}
