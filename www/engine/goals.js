// Finds a scenario's goals in its text. It relies on the engine's printed form, which has one spelling for each construct.

/** @import { Attempt, Frame, Info } from "./types" */

/** Matches a goal, and the `leave` line before or after it if the user has left the story there. */
const GOAL = /^(leave\n)?goal "(?:[^"\\\n]|\\.)*" until (.*) within (\d+) moves?$(\nleave$)?/gm;
/** Matches the lines that may differ between two links to the same puzzle. */
const INCIDENTAL = /^(?:$|(?:title|engine|open|caption|look|expect) )/;

/**
 * @typedef {object} Goal
 * @property {number} line its line in the script
 * @property {string} text its description
 * @property {string} condition
 * @property {number} maxMoves
 * @property {boolean} isAttempted true if the lines after it are somebody's moves, not the story's own solution
 */

/**
 * Returns the goals on a run's current branch.
 * @param {{ text: string, info: Pick<Info, "story"> | null }} run
 * @returns {Goal[]}
 */
function goalsOf({ text, info }) {
  const steps = info?.story.filter(({ kind }) => kind === "goal") ?? [];
  if (steps.length === 0) return [];

  return [...text.matchAll(GOAL)].slice(0, steps.length).map(([, before, condition, moves, after], n) => ({
    line: steps[n].line,
    text: steps[n].text,
    condition,
    maxMoves: Number(moves),
    isAttempted: Boolean(before ?? after),
  }));
}

/**
 * True if the story has set a goal, which the user may already be attempting.
 * @param {Frame} frame
 */
export function isAtGoal({ attempt, pause }) {
  return Boolean(attempt) || pause?.kind === "goal";
}

/**
 * Returns the goal that a run is at, if any.
 * @param {Parameters<typeof goalsOf>[0] & { frame: Frame | null }} run
 */
export function goalAt(run) {
  const { attempt, pause } = run.frame ?? {};
  const current = attempt ?? pause;
  return current ? goalsOf(run).find(({ line }) => line === current.line) : undefined;
}

/**
 * Returns the attempt that a frame leads up to, if any. The engine only reports one once its goal has been passed.
 * @param {Parameters<typeof goalsOf>[0]} run
 * @param {Pick<Frame, "onStory" | "line">} frame
 * @returns {Attempt | null}
 */
export function attemptAhead(run, { onStory, line }) {
  const goal = !onStory && goalsOf(run).find((one) => one.isAttempted && one.line >= line);
  if (!goal) return null;
  return {
    line: goal.line,
    text: goal.text,
    moves: 0,
    of: goal.maxMoves,
    reached: false,
    deadline: 0,
    place: null,
    solution: null,
  };
}

/**
 * True during a puzzle's opening, on a branch that goes on to attempt it.
 * @param {Frame} frame
 */
export function isBeforeGoal({ attempt, line }) {
  return attempt ? line < attempt.line : false;
}

/**
 * Returns a puzzle's settings, opening and goal. It is the same for every attempt, however the puzzle was worded then.
 * @param {string} text
 */
export function taskOf(text) {
  const [goal] = text.matchAll(GOAL);
  if (!goal) return "";

  const [, , condition, moves] = goal;
  const opening = text.slice(0, goal.index).split("\n");
  return [...opening.filter((line) => !INCIDENTAL.test(line)), condition, moves].join("\n");
}
