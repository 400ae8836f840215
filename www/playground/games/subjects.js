// The protocols that can be built in the game, looked up by link.

import { PAXOS } from "./paxos/paxos.js";
import { RAFT } from "./raft/raft.js";

/** @import { Subject } from "./rounds.js" */

/**
 * The available games, in the order in which they lead to each other. The first is the default.
 * @type {Subject[]}
 */
export const SUBJECTS = [PAXOS, RAFT];

/** @param {string} asked a link */
export function subjectOf(asked) {
  return SUBJECTS.find(({ link }) => asked.startsWith(link)) ?? SUBJECTS[0];
}
