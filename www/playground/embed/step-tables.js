// The tables from which a figure without captions chooses its steps. Articles and scripts refer to those steps by
// number, so never change what these choose. Share has tables of its own, which are free to improve.

import { isWrite, keywordOf, StepChooser } from "../../views/player/story/key-steps.js";

/** @import { StoryEvent } from "../../views/player/story/key-steps.js" */

/** Matches the scenario lines that drive a run, rather than something that happens to the cluster. */
const INPUT = /^(submit|retry|auto-retry|deliver|fire|sync|switch)\b|^(hold|release) (timers|messages \*)$/;

/**
 * The keywords of the lasting faults, and of the actions that end them.
 * @type {Record<string, string[]>}
 */
const REPAIRS = {
  crash: ["restart"],
  wipe: ["restart"],
  pause: ["resume", "crash"],
  partition: ["heal", "partition"],
  cut: ["heal", "partition", "restore"],
  hold: ["release"],
};

/** @param {StoryEvent} event */
const isFault = ({ kind, action }) => kind === "action" && action !== "" && !INPUT.test(action);

export const figureChooser = new StepChooser({
  isFault,
  isRequest: (event) => ["submit", "retry"].includes(keywordOf(event)),
  isResult: (event) => event.kind === "answered" || (event.kind === "committed" && isWrite(event)),
  reactions: [
    ["elected", "recovered", "truncated", "stalled"],
    ["stepped-down", "cannot-commit", "caught-up"],
    ["cannot-win", "retried"],
    ["election", "split-vote", "outbid"],
  ],
  repairsOf: (act) => (act.action.includes(" for ") ? null : (REPAIRS[keywordOf(act)] ?? null)),
  // Simultaneous faults of one kind are one step.
  isSameStep: (last, event) =>
    last.position === event.position ||
    (isFault(event) && last.at === event.at && keywordOf(last) === keywordOf(event)),
});
