// The tables from which Share proposes a story's steps. A shared story contains its steps, so these can change without
// affecting anything that is published. A figure's automatic steps have frozen tables of their own.

import { isWrite, keywordOf, StepChooser } from "../../../views/player/story/key-steps.js";

/** @import { StoryEvent } from "../../../views/player/story/key-steps.js" */

/** Matches the scenario lines that drive a run, rather than something that happens to the cluster. */
const INPUT = /^(submit|retry|auto-retry|deliver|fire|sync|switch)\b|^(hold|release) (timers|messages \*)$/;

/** @param {StoryEvent} event */
export const isFault = ({ kind, action }) => kind === "action" && action !== "" && !INPUT.test(action);

export const shareChooser = new StepChooser({
  isFault,
  isRequest: (event) => ["submit", "retry"].includes(keywordOf(event)),
  isResult: (event) => event.kind === "answered" || (event.kind === "committed" && isWrite(event)),
  reactions: [
    ["elected", "recovered", "truncated", "stalled"],
    ["stepped-down", "cannot-commit", "caught-up"],
    ["cannot-win", "retried"],
    ["election", "split-vote", "outbid"],
  ],
  repairs: {
    crash: ["restart"],
    wipe: ["restart"],
    pause: ["resume", "crash"],
    partition: ["heal", "partition"],
    cut: ["heal", "partition", "mend"],
    hold: ["release"],
  },
  // Simultaneous faults of one kind are one step.
  isSameStep: (last, event) =>
    last.position === event.position ||
    (isFault(event) && last.at === event.at && keywordOf(last) === keywordOf(event)),
});
