// Plays a run ahead of the user to find out whether it fails and where the trouble starts. The page describes
// a failure from this review and not from the attack's report, so the description stays true after an edit.

import { troubleBefore } from "../program/failure.js";

/** @import { RemoteRun } from "../../engine/remote-run.js" */
/** @import { Frame, Harm, Violation } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { Mistake, StepNotes } from "../program/types" */

/** @typedef {{ at: number, position: number }} RunPosition */

/**
 * @typedef {object} Review
 * @property {Violation | null} violation the run's first violation
 * @property {Harm | null} impact
 * @property {Violation | null} sign the first sign of trouble, if there is one before the violation
 * @property {Violation | null} twoLeaders the election of a second leader in one term, on the way to the violation
 * @property {RunPosition | null} lastWorking the last step that worked before a stall, unless there were two leaders
 * @property {Mistake | null} exception what the program threw, if anything
 * @property {RunPosition} end where the violation happens, or else where the review stopped
 * @property {number} steps how many of the script's steps lead there
 * @property {RunPosition | null} lastStep the last of those steps, if several more events follow it
 * @property {number} skipped how many steps were impossible, such as delivering a message that was never sent
 */

/** How far each request advances a script that waits, and how long it may wait in total, in microseconds. */
const STRIDE = 500_000;
const MAX_WAIT = 120_000_000;
/** The kinds of action that only set up the steps that follow. */
const SETUP = ["hold", "release"];

/**
 * Reviews the open run, and leaves the engine's cursor at the review's end.
 * @param {RemoteRun} run
 * @param {RunPosition} [until] where to stop; defaults to the end of the script
 * @returns {Promise<Review>}
 */
export async function reviewRun(run, until) {
  const last = until ? await frameAfter(run, ["seekTime", [until.at]]) : await playScript(run);
  const violations = last.checks.broken.toSorted((a, b) => a.position - b.position);
  const violation = violations[0] ?? null;

  const { at, position } = violation ?? last;
  const frame = violation ? await frameAfter(run, ["seek", [position]]) : last;
  const window = await run.do("window", 0, position, 1, "steps");
  // Notes are slow to make, and most reviews follow an edit and find nothing.
  const [notes = [], hints = []] = /** @type {[StepNotes[]?, Violation[]?]} */ (
    violation ? await run.all([["notes"], ["hints"]]) : []
  );

  const actions = window.actions.filter(
    (action) => action.position <= position && !SETUP.includes(action.info.kind),
  );
  const lastStep = actions.at(-1);
  const isFollowedByEvents = lastStep && lastStep.position + 1 < position;

  return {
    violation: frame.checks.broken[0] ?? violation,
    impact: frame.harm ?? last.harm ?? null,
    ...troubleBefore(violation, hints),
    exception: notes.find(({ error }) => error)?.error ?? null,
    end: { at, position },
    steps: actions.length,
    lastStep: isFollowedByEvents ? { at: lastStep.at, position: lastStep.position } : null,
    skipped: actions.filter(({ refused }) => refused).length,
  };
}

/**
 * Plays until the script ends, pauses or violates an invariant, and returns that frame.
 * @param {RemoteRun} run
 */
async function playScript(run) {
  for (let at = 0; ; at += STRIDE) {
    const frame = await frameAfter(run, ["seekTime", [at]]);
    const isOver = frame.scriptDone || frame.ended || frame.pause || frame.checks.broken.length > 0;
    if (isOver || at >= MAX_WAIT) return frame;
  }
}

/**
 * @param {RemoteRun} run
 * @param {Call} call
 */
async function frameAfter(run, call) {
  const [, frame] = await run.all([call, ["frame"]]);
  return /** @type {Frame} */ (frame);
}

/**
 * Returns the moments to mark on a run's timeline.
 * @param {Review} review
 * @returns {import("../../views/timeline/track-model.js").Flag[]}
 */
export function flagsOf({ violation, sign, lastWorking, end }) {
  const first = sign ? [{ at: sign.at, position: sign.position, label: "first sign of trouble" }] : [];
  const last = lastWorking ? [{ ...lastWorking, label: "last step that worked" }] : [];
  return violation ? [...(lastWorking ? last : first), { ...end, label: "failure" }] : [];
}
