// Finds the votes in an election that is still open.

/** @import { Frame, NodeFrame } from "./types" */

/**
 * Returns the server that a follower has voted for, while any candidate is still collecting votes in its term.
 * @param {NodeFrame} node
 * @param {Pick<Frame, "nodes">} frame
 * @returns {string | undefined}
 */
export function openVoteOf({ name, up, kind, paused, term, votedFor }, { nodes }) {
  if (!up || paused || kind !== "idle" || votedFor === name) return undefined;

  // A server that is only asking for pre-votes hasn't started an election, so it hasn't voted for itself.
  const isCandidate = (/** @type {NodeFrame} */ one) =>
    one.up && one.kind === "seeking" && one.votedFor === one.name;
  return nodes.some((one) => isCandidate(one) && one.term === term) ? votedFor : undefined;
}
