// Says where a run is in relation to its story's goal.

/** @import { Frame } from "./types" */

/**
 * True if the story has set a goal, which the user may already be attempting.
 * @param {Frame} frame
 */
export function isAtGoal({ attempt, pause }) {
  return Boolean(attempt) || pause?.kind === "goal";
}

/**
 * True during a puzzle's opening, on a branch that goes on to attempt it.
 * @param {Frame} frame
 */
export function isBeforeGoal({ attempt, line }) {
  return attempt ? line < attempt.line : false;
}
