// What has come of the user's last action. Everything here is a function of the frame, so a run that is opened from its
// link says the same as it did when the link was made.

import { isManual } from "../../engine/manual-mode.js";

/** @import { Consequence, Frame } from "../../engine/types" */

/**
 * Returns the position at which the user's last action is first visible, or zero if there is none.
 * @param {Pick<Frame, "userActions">} frame
 */
export function actedAt({ userActions }) {
  return userActions ? userActions.position + 1 : 0;
}

/**
 * Returns the latest result after a position: a reply to a client, a new leader, or else servers that agree again.
 * @param {Pick<Frame, "userActions" | "outcome">} frame
 * @returns {Consequence | null}
 */
export function resultOf(frame, position = actedAt(frame)) {
  const { answer = null, leader = null, agreement = null } = frame.outcome ?? {};
  const latest = (leader?.since ?? 0) > (answer?.since ?? 0) ? leader : answer;
  return latest && latest.since > position ? latest : agreement;
}

/**
 * True if the last action has had no result yet, and more is going to happen.
 * @param {Frame} frame
 */
export function awaitsResult(frame) {
  if (resultOf(frame) || frame.checks.broken.some(({ position }) => position > actedAt(frame))) return false;
  return frame.outcome?.stirs === true || !frame.scriptDone;
}

/**
 * True if a puzzle's moves are used up, but time alone may still reach its goal.
 * @param {Frame} frame
 */
export function awaitsGoal(frame) {
  const { attempt, at, nextAt } = frame;
  if (!attempt || attempt.reached || attempt.moves !== attempt.of) return false;
  return at < attempt.deadline && nextAt !== null && !isManual(frame);
}
