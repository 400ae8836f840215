// Compares the servers' terms, to tell current terms from old ones and a stale leader from a working one.

import { byTerm, leadersOf } from "./leaders.js";

/** @import { Frame, Info, NodeFrame } from "./types" */

/**
 * @typedef {object} Terms
 * @property {string} newest the highest term that any server has reached; empty before the first term
 * @property {Set<string>} current the newest term, and the term of a leader that hasn't been superseded
 * @property {Set<string>} stale the names of the leaders that have been superseded
 */

/**
 * A leader is stale once a later term has a leader, or a majority has moved to a later term. One server with
 * a higher term isn't enough: while that server is cut off, the leader can still commit.
 * With flexible quorums, it is stale once too few servers are left in its term to commit.
 * @param {Pick<Frame, "nodes" | "quorums">} frame
 * @returns {Terms}
 */
export function termsOf({ nodes, quorums }) {
  const leaders = leadersOf({ nodes });
  const voters = nodes.filter(({ membership }) => !membership);

  /** @param {NodeFrame} leader */
  const isStale = (leader) => {
    const moved = voters.filter((other) => byTerm(other, leader) < 0).length;
    if (quorums) return voters.length - moved < quorums.commit;
    return byTerm(leaders[0], leader) < 0 || moved * 2 > voters.length;
  };

  const [first] = nodes.filter(({ hue }) => hue > 0).sort(byTerm);
  const working = leaders.filter((leader) => !isStale(leader));

  return {
    newest: first?.term ?? "",
    current: new Set([...(first ? [first] : []), ...working].map(({ term }) => term)),
    stale: new Set(leaders.filter(isStale).map(({ name }) => name)),
  };
}

/**
 * Whether a protocol decides one value rather than a log. It has slots, but no leader for clients to find.
 * @param {Pick<Info, "protocol">} info
 */
export function decidesOneValue({ protocol }) {
  return protocol.slots && !protocol.findsLeader;
}
