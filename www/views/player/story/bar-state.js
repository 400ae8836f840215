// Decides which state the story bar is in. content.js supplies the text for each state.

import { actedAt, resultOf } from "../consequences.js";

/** @import { Context } from "./content.js" */

/**
 * When the user controls the run, and the headline doesn't apply:
 * - `solved`: they have reached a puzzle's goal.
 * - `result`: the bar reports what their last action led to.
 * - `latest-event`: the run has stopped at a later event.
 *
 * When a story is replayed with a rule off:
 * - `rule-off`: nothing has been violated.
 * - `violating`: an invariant has been violated, and the run is still playing towards its ending.
 *
 * In a story:
 * - `before-story`: the run is playing up to the first step.
 * - `step`: the run is at one of the steps.
 * - `between-steps`: the run is playing from one step to the next.
 *
 * When the user controls the run, unless it is a puzzle, and in a figure without a story:
 * - `headline`: the bar shows the same headline as the sandbox.
 *
 * In any run:
 * - `violation`: the bar describes the damage.
 * - `caption`: the bar shows the engine's caption, as it does when playback is paused between steps.
 * @typedef {"solved" | "result" | "latest-event" | "rule-off" | "violating" | "before-story" | "step" |
 *   "between-steps" | "headline" | "violation" | "caption"} BarState
 */

/**
 * @param {Context} context
 * @returns {BarState}
 */
export function barStateOf(context) {
  if (context.isLive && context.impact) return "violation";
  if (context.isLive && context.headline) return "headline";

  const state = stateOfRun(context);
  return context.headline && ["caption", "result", "latest-event"].includes(state) ? "headline" : state;
}

/**
 * @param {Context} context
 * @returns {BarState}
 */
function stateOfRun(context) {
  const { story, frame, impact, showsViolation } = context;
  if (context.isUsersRun) return stateInUsersRun(context);
  if (impact && showsViolation) return "violation";
  if (story.onStory) return stateInStory(context);
  return frame.storyWaits && frame.off.length > 0 ? stateWithRuleOff(context) : "caption";
}

/**
 * True if the run is stopped at the very moment of its latest event, as it is after a step.
 * @param {Context} context
 */
export function isOnEvent({ frame: { told: latest, position, at }, isPlaying }) {
  return !isPlaying && latest?.position === position && latest.at === at;
}

/**
 * @param {Context} context
 * @returns {BarState}
 */
function stateInUsersRun(context) {
  const { frame, impact } = context;
  if (frame.attempt?.reached) return "solved";
  if (impact) return "violation";

  const isPastResult = isOnEvent(context) && frame.position > (resultOf(frame)?.since || actedAt(frame));
  return isPastResult || !frame.outcome ? "latest-event" : "result";
}

/**
 * @param {Context} context
 * @returns {BarState}
 */
function stateWithRuleOff({ frame, impact, isPlaying, isStepped }) {
  if (!impact) return "rule-off";
  // One failure violates several invariants in quick succession, so wait for the ending. Step-by-step
  // playback goes on past the script, until the clients have their replies.
  return isPlaying && (!frame.scriptDone || isStepped) ? "violating" : "violation";
}

/**
 * @param {Context} context
 * @returns {BarState}
 */
function stateInStory(context) {
  const { story, isPlaying, paused } = context;
  if (isPastStep(context)) return isPlaying ? "between-steps" : "caption";
  if (story.step && (!paused || story.pause !== null || story.isOver)) return "step";
  return story.steps.length > 0 && isPlaying ? "before-story" : "caption";
}

/**
 * True if the run has moved on from the pause after a step, so the step's caption no longer fits the picture.
 * @param {Context} context
 */
function isPastStep({ story: { step, pause, isOver }, frame: { caption, position } }) {
  if (step?.kind !== "caption" || !step.waits || pause || isOver) return false;
  return !caption?.authored || position > caption.position;
}
