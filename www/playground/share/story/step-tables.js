// The tables from which Share proposes a story's steps. A shared story contains its steps, so these can change without
// affecting anything that is published. A figure's automatic steps have frozen tables of their own.

import { isWrite, keywordOf, StepChooser, withActions } from "../../../views/player/story/key-steps.js";

/** @import { KeyEvent, PastActionView } from "../../../engine/types" */
/** @import { StoryEvent } from "../../../views/player/story/key-steps.js" */

/**
 * Returns a feed's events, oldest first, with the actions that they report. A rule's effect may have the position of
 * the action that brought it about, but it isn't that action.
 * @param {KeyEvent[]} events newest first
 * @param {PastActionView[]} actions
 * @returns {StoryEvent[]}
 */
export function storyEventsOf(events, actions) {
  return withActions(events.toReversed(), actions).map((event) =>
    event.isRuleEffect ? { ...event, action: "", info: undefined } : event,
  );
}

/**
 * True for an action that happens to the cluster, rather than one that only drives the run.
 * @param {StoryEvent} event
 */
export const isFault = ({ kind, info }) =>
  kind === "action" && (info?.effect === "fault" || info?.effect === "maintenance");

/**
 * True if a refusal shares a step with the election that it answers, or with another acceptor's refusal.
 * @param {StoryEvent} last
 * @param {StoryEvent} event
 */
function continuesRefusal(last, { kind, refused }) {
  if (kind === "refused") return last.kind === "refused" && last.refused === refused;
  return kind === "denied" && last.kind === "election" && last.servers[0] === refused;
}

/**
 * True if an acceptance shares a step with its ballot's proposal, or with the acceptance before it.
 * @param {StoryEvent} last
 * @param {StoryEvent} event
 */
const continuesBallot = (last, { kind, term }) => kind === "stored" && last.term === term;

export const shareChooser = new StepChooser({
  isFault,
  isRequest: ({ info }) => info?.effect === "request",
  isResult: (event) =>
    event.isEnding ||
    event.hasSnapshot ||
    event.kind === "answered" ||
    (event.kind === "committed" && isWrite(event)),
  isWorthTelling: ({ isGap, content }) => isGap || content === "get",
  isBackdrop: (act) => keywordOf(act) === "partition",
  reactions: [
    ["elected", "recovered", "truncated", "stalled", "confirmed", "cannot-confirm"],
    ["copied"],
    ["stepped-down", "cannot-commit", "caught-up", "committed", "checking"],
    ["cannot-win", "retried", "denied", "refused"],
    ["election", "split-vote", "outbid", "stored"],
  ],
  isFiller: ({ kind, subject }) => kind === "election" && !subject,
  repairsOf: ({ info }) => info?.lastsUntil ?? null,
  // Simultaneous faults of one kind are one step. The ending may come later than the event whose position it has.
  isSameStep: (last, event) =>
    continuesRefusal(last, event) ||
    continuesBallot(last, event) ||
    (last.at === event.at &&
      (last.position === event.position || (isFault(event) && keywordOf(last) === keywordOf(event)))),
});
