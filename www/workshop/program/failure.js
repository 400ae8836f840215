// Replays a failing scenario with the program that the engine holds, either to check whether it still fails
// after an edit or to find the moment at which its link should open, and the warnings on the way.

import { PAST_THE_END } from "../../engine/bookmark.js";

/** @import { Violation } from "../../engine/answers" */
/** @import { Failure, Mistake, ProgramEngine, ProgramRun, StageKey, StepNotes } from "./types" */

/** How far a run advances between two looks at its invariants, in microseconds. */
const STRIDE = 500_000;

/** Notes are slow to make, so warnings are only collected from this many events, and from the last one. */
const MAX_REVIEWED_EVENTS = 100;
const MAX_WARNINGS = 5;

/**
 * Replays an earlier failure's scenario. Returns null if it no longer parses or violates an invariant.
 * @param {ProgramEngine} engine
 * @param {StageKey} stage
 * @param {string} earlier
 * @param {(run: ProgramRun) => StepNotes[]} notesOf
 * @returns {Failure | null}
 */
export function replayFailure({ Program, Run }, stage, earlier, notesOf) {
  const { servers, steps } = Run.outline(earlier);
  if (servers === 0) return null; // it no longer parses

  const { text } = Run.edited(earlier, ["withoutExpectations", "allowingRefusals"]);
  const run = Run.fromText(text);
  try {
    // Only what goes wrong before the script ends counts.
    run.seekLine(PAST_THE_END);
    const invariants = Program.stages().find(({ key }) => key === stage)?.invariants ?? [];
    const violated = run.frame().checks.broken.map(({ key }) => key);
    const violation = playToViolation(
      run,
      invariants.map(({ key }) => key).filter((key) => violated.includes(key)),
    );
    if (!violation) return null;

    return {
      invariant: violation.key,
      name: violation.name,
      words: violation.text.replace(/\.$/, ""),
      line: notesOf(run).find(({ error }) => error)?.error?.line ?? 0,
      text: Run.edited(text, [{ add: [{ expectViolation: violation.key }] }]).text,
      steps,
    };
  } finally {
    run.free();
  }
}

/**
 * Returns a failing run's link, which opens where the trouble starts, the warnings that its events raise, and any
 * two leaders of one term.
 * @param {ProgramEngine} engine
 * @param {Failure} failure
 * @param {(run: ProgramRun) => StepNotes[]} notesOf
 * @returns {{ run: string, warnings: Mistake[], twoLeaders?: string }}
 */
export function reviewFailure({ Run }, { text, invariant }, notesOf) {
  const run = Run.fromText(text);
  try {
    const violation = playToViolation(run, [invariant]);
    if (!violation) return { run: run.toLink(true), warnings: [] };

    const warnings = warningsUntil(violation.position, run, notesOf);
    const { lastWorking, sign, twoLeaders } = troubleBefore(violation, run.hints());
    run.seek((lastWorking ?? sign ?? violation).position);
    return { run: run.toLink(true), warnings, twoLeaders: twoLeaders?.text };
  } finally {
    run.free();
  }
}

/**
 * Returns the moments that lead up to a violation. Two leaders in one term say more about a stall than its last
 * working step does, so that step is then left out.
 * @param {Violation | null} violation
 * @param {Violation[]} hints
 */
export function troubleBefore(violation, hints) {
  const end = violation?.position ?? 0;
  const twoLeaders = hints.find(({ key, position }) => key === "election-safety" && position <= end) ?? null;
  return {
    sign: hints.find(({ position }) => position < end) ?? null,
    twoLeaders,
    lastWorking: violation && !twoLeaders ? lastWorkingStep(violation) : null,
  };
}

/**
 * Returns the event after which a stalled run stopped getting anywhere, or null for any other violation.
 * @param {Violation} violation
 */
function lastWorkingStep({ key, position: end, witnesses }) {
  const { position, at } = witnesses[1];
  return key === "progress" && position !== null && at !== null && position < end ? { position, at } : null;
}

/**
 * Returns the first warning for each line that raises one.
 * @param {number} end
 * @param {ProgramRun} run
 * @param {(run: ProgramRun) => StepNotes[]} notesOf
 */
function warningsUntil(end, run, notesOf) {
  const early = Array.from({ length: Math.min(end - 1, MAX_REVIEWED_EVENTS) }, (_, n) => n + 1);
  const all = [...early, end].flatMap((position) => {
    run.seek(position);
    return notesOf(run).flatMap(({ warnings }) => warnings);
  });

  const isFirst = (/** @type {Mistake} */ warning) =>
    all.find(({ line }) => line === warning.line) === warning;
  return all.filter(isFirst).slice(0, MAX_WARNINGS);
}

/**
 * Moves the cursor to the first violation of any of the given invariants, and returns that violation.
 * @param {ProgramRun} run
 * @param {string[]} keys
 * @returns {Violation | null}
 */
export function playToViolation(run, keys) {
  for (let at = 0; ; at += STRIDE) {
    const isStuck = run.run(at) < at;
    const { checks, scriptDone } = run.frame();
    const [first] = checks.broken
      .filter(({ key }) => keys.includes(key))
      .sort((a, b) => a.position - b.position);

    if (first) {
      run.seek(first.position);
      return first;
    }
    if (scriptDone || isStuck) return null;
  }
}
