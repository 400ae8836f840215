// Detects a program that never answers. Such a program keeps every safety invariant, so it would pass the
// stages that don't check progress.

import { playToViolation } from "./failure.js";
import { STAGES } from "./stages.js";

/** @import { Mistake, ProgramEngine, Stage, StageKey } from "./types" */

/** The longest time that any stage allows for progress. */
const PATIENCE_SECONDS = 25;

const NEVER_ANSWERS =
  `The program didn't answer a single write in ${PATIENCE_SECONDS} s without faults, so passing this stage ` +
  'would show nothing. Attack it "with clients" (stage replicate) to see where the write gets stuck.';

/**
 * Plays one write without faults or a liar, and returns a mistake if it isn't answered. Returns null if the
 * attack can judge the program, because the stage checks progress or the write violates an invariant.
 * @param {ProgramEngine} engine holds the program
 * @param {StageKey} stage
 * @param {number} servers the cluster size, or 0 for the stage's smallest
 * @returns {Mistake | null}
 */
export function checkSilence({ Run }, stage, servers) {
  const { invariants, servers: sizes } = /** @type {Stage} */ (STAGES.find(({ key }) => key === stage));
  const keys = invariants.map(({ key }) => key);
  if (keys.includes("progress")) return null;
  const run = Run.fromText(`consensus 1
protocol program
servers ${servers || sizes[0]}
client-retries 255
submit c1 set x=a
until c1.last == ok within ${PATIENCE_SECONDS}s
`);
  try {
    const isSilent = !playToViolation(run, keys) && run.frame().failures.length > 0;
    return isSilent ? { line: 0, column: 0, message: NEVER_ANSWERS } : null;
  } finally {
    run.free();
  }
}
