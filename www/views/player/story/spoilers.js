// Withholds the marks that would answer a story's question: which entries can't be committed, which have just been
// committed without any server knowing, and which side of a partition has a quorum. They are also withheld on the way
// to that question, so that no mark vanishes and returns.

import { openAnswers } from "./picture-answers.js";

/** @import { Frame } from "../../../engine/types" */

/**
 * What the picture of a question would give away.
 * @typedef {object} Spoiler
 * @property {number} line
 * @property {boolean} hasConflicts
 * @property {number[]} commits the committed indexes that no server knows of, and that no earlier step has shown
 * @property {string} partition
 */

/**
 * Returns a spoiler for each of a story's questions.
 * @param {Frame[]} frames the frame at each step
 * @returns {Spoiler[]}
 */
export function spoilersIn(frames) {
  return frames.filter(isAsking).map((frame) => {
    // A lone frame can't tell which commits are new, so it keeps them all.
    const before = frames.length === 1 ? frame : frames.findLast(({ line }) => line < frame.line);
    const entries = entriesOf(frame);
    const known = [
      ...entries.filter(({ committed }) => committed),
      ...(before ? entriesOf(before).filter(({ chosen }) => chosen) : []),
    ].map(({ index }) => index);

    return {
      line: frame.line,
      hasConflicts: entries.some(({ conflicts }) => conflicts),
      commits: entries.flatMap(({ chosen, index }) => (chosen && !known.includes(index) ? index : [])),
      partition: frame.groups.join("|"),
    };
  });
}

/** @param {Frame} frame */
const isAsking = (frame) => openAnswers(frame).length > 0;

/** @param {Frame} frame */
const entriesOf = (frame) =>
  (frame.sides ?? [frame]).flatMap(({ nodes }) => nodes.flatMap(({ cells }) => cells));

/**
 * Changes a frame so that it doesn't answer its own question or a later one.
 * @param {Frame} frame
 * @param {Spoiler[]} spoilers those of the whole story, if it has been surveyed
 */
export function withholdSpoilers(frame, spoilers) {
  const all = spoilers.length > 0 ? spoilers : spoilersIn([frame]);
  const ahead = all.filter(({ line }) => frame.onStory && line >= frame.line);
  const commits = ahead.flatMap((spoiler) => spoiler.commits);

  for (const side of frame.sides ?? [frame]) {
    if (ahead.some(({ partition }) => partition === frame.groups.join("|"))) side.hidesQuorums = true;
    if (commits.length > 0 || ahead.some(({ hasConflicts }) => hasConflicts)) unmarkEntries(side, commits);
  }
}

/**
 * Removes the marks of conflicts and of some commits. The servers and messages are copied, because frames share them.
 * @param {Frame} frame
 * @param {number[]} commits
 */
function unmarkEntries(frame, commits) {
  /** @type {<T extends { index?: number | null, chosen?: boolean, committed?: boolean }>(entry: T) => T} */
  const unmarked = (entry) => ({
    ...entry,
    conflicts: false,
    chosen: entry.chosen && (entry.committed || !commits.includes(entry.index ?? 0)),
  });
  /** @param {Frame["messages"][number]} message */
  const withUnmarkedEntries = (message) => ({ ...message, entries: message.entries.map(unmarked) });

  frame.hidesConflicts = true;
  frame.hidesCommits ||= commits.length > 0;
  frame.nodes = frame.nodes.map((node) => ({
    ...node,
    cells: node.cells.map(unmarked),
    accepted: node.accepted && unmarked(node.accepted),
  }));
  frame.messages = frame.messages.map(withUnmarkedEntries);
  frame.pastMessages &&= frame.pastMessages.map(withUnmarkedEntries);
}
