// Detects a program that does next to nothing. Such a program keeps every safety invariant, so it would pass the
// stages that don't check progress.

import { STAGES } from "./stages.js";

/** @import { Frame } from "../../engine/types" */
/** @import { Mistake, ProgramEngine, Stage, StageKey } from "./types" */

/** The longest time that any stage allows for progress. */
const PATIENCE_SECONDS = 25;
/** How far the run advances between two looks at it, in microseconds. */
const STRIDE = 100_000;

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
  const cluster = { protocol: "program", servers: size, clients: 1, seed: 1, retries: 255, hasLiar: false };
  /** @type {(writtenKeys: string[], isDone: (frame: Frame) => boolean) => boolean} */
  const timesOut = (writtenKeys, isDone) => {
    const add = writtenKeys.map((key) => ({ act: `submit c1 set ${key}=a` }));
    const run = Run.fromText(Run.edited("", [{ cluster }, { add }]).text);
    try {
      for (let at = 0; at <= PATIENCE_SECONDS * 1_000_000; at += STRIDE) {
        run.run(at);
        const frame = run.frame();
        if (isDone(frame) || frame.checks.broken.some(({ key }) => keys.includes(key))) return false;
      }
      return true;
    } finally {
      run.free();
    }
  };

  if (timesOut(["x"], ({ clients }) => clients[0].ops[0]?.outcome === "ok"))
    return { line: 0, column: 0, message: NEVER_ANSWERS };
  if (!hasLiar) return null;

  // The last write isn't required, because a server may only learn of a commit from the next command.
  const isIdle = timesOut([...REQUIRED_KEYS, "w"], ({ nodes }) =>
    nodes.every(({ store }) => REQUIRED_KEYS.every((key) => store[key] === "a")),
  );
  return isIdle ? { line: 0, column: 0, message: DOESNT_REPLICATE } : null;
}
