// Replays a failing scenario with the program that the engine holds, either to check whether it still fails
// after an edit or to find the moment at which its link should open.

/** @import { Violation } from "../engine/answers" */
/** @import { Failure, ProgramEngine, ProgramRun, StageKey, StepNotes } from "./types" */

/** How far a run advances between two looks at its invariants, in microseconds. */
const STRIDE = 500_000;

/** Matches a script line that the simulator may refuse. */
const ACTION =
  /^(submit|crash|restart|pause|resume|cut|mend|restore|partition|heal|fire|hold|release|deliver(?! all)|drop|duplicate|delay)\b/;

/**
 * Replays an earlier failure's scenario. Returns null if it no longer parses or violates an invariant.
 * @param {ProgramEngine} engine
 * @param {StageKey} stage
 * @param {string} earlier
 * @param {(run: ProgramRun) => StepNotes[]} notesOf
 * @returns {Failure | null}
 */
export function replayFailure({ Program, Run }, stage, earlier, notesOf) {
  const lines = earlier
    .trim()
    .split("\n")
    .map((line) => line.trim());
  const script = lines.filter((line) => !/^expect\b/.test(line));
  const invariants = Program.stages().find(({ key }) => key === stage)?.invariants ?? [];
  // Expect every invariant to be violated, and see which of those expectations come true.
  const expectations = invariants.map(({ key }) => `expect violation ${key}`);
  const { remarks } = Program.verify([...script, ...expectations].join("\n"));
  if (remarks.some(({ kind }) => kind === "error")) return null;
  const failed = new Set(remarks.filter(({ kind }) => kind === "failure").map(({ line }) => line - 1));
  const violated = invariants.filter((_, n) => !failed.has(script.length + n)).map(({ key }) => key);
  if (violated.length === 0) return null;

  const tolerant = script.map((line, n) => (failed.has(n) && ACTION.test(line) ? `try ${line}` : line));
  const run = Run.fromText(tolerant.join("\n"));
  try {
    const violation = playToViolation(run, violated);
    if (!violation) return null;
    return {
      invariant: violation.key,
      name: violation.name,
      words: violation.text.replace(/\.$/, ""),
      line: notesOf(run).find(({ error }) => error)?.error?.line ?? 0,
      text: [...tolerant, `expect violation ${violation.key}`, ""].join("\n"),
      steps: script.filter((line) => ACTION.test(line.replace(/^try /, "")) || /^run\b/.test(line)).length,
    };
  } finally {
    run.free();
  }
}

/**
 * Returns a failing run's link. It opens at the first hint before the failure, or else at the failure.
 * @param {ProgramEngine} engine
 * @param {Failure} failure
 */
export function troubleLink({ Run }, { text, invariant }) {
  const run = Run.fromText(text);
  try {
    const violation = playToViolation(run, [invariant]);
    const [hint] = run.hints();
    if (violation && hint && hint.position < violation.position) run.seek(hint.position);
    return run.link(true);
  } finally {
    run.free();
  }
}

/**
 * Moves the cursor to the first violation of any of the given invariants, and returns that violation.
 * @param {ProgramRun} run
 * @param {string[]} keys
 * @returns {Violation | null}
 */
function playToViolation(run, keys) {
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
