// The scenario that the sandbox starts from.

import { FREE } from "../../content/titles.js";

/** @import { Edit } from "../../engine/types" */

export const MAX_SERVERS = 9;
const DEFAULT_SERVERS = 5;
/** The same seed every time, so that a class sees the same election on every screen. */
const SEED = 16;
/**
 * The majority side of a partition needs all three of its votes, so two candidates always split them. With
 * the default maximum of 600 ms, that happens in a quarter of elections. This range makes it less than a
 * tenth.
 * @type {Edit}
 */
const WIDE_TIMEOUTS = { option: ["election-timeout-max", "1200ms"] };
/**
 * At the sandbox's usual speed, this leaves about eight seconds to send something to a stranded server before it times out.
 * @type {Edit}
 */
const LONG_SYNC_LIMIT = { option: ["sync-limit", "900ms"] };
/** @type {Record<string, Edit[]>} */
const TIMEOUTS = { raft: [WIDE_TIMEOUTS], "multi-paxos": [WIDE_TIMEOUTS], zab: [LONG_SYNC_LIMIT] };

/**
 * Returns the source of a cluster with no story. It has two clients, one for each side of a partition.
 * They don't retry by themselves, because a retry after the partition heals would hide which write survived
 * it.
 * @param {string} protocol
 * @param {number} [servers]
 * @param {Edit[]} [changes]
 * @returns {{ text: string, edits: Edit[] }}
 */
export function freshCluster(protocol, servers = DEFAULT_SERVERS, changes = []) {
  const cluster = { protocol, servers, clients: 2, seed: SEED, retries: null, hasLiar: false };
  return { text: "", edits: [{ cluster }, { title: FREE }, ...(TIMEOUTS[protocol] ?? []), ...changes] };
}
