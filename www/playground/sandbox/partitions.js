// Chooses the sides of a partition, and the client and server for a command.
//
// A client that a partition doesn't name can reach every server. If its write to a minority times out, it
// retries on the majority and succeeds, which hides the very effect that the user wanted to see. So the
// sandbox puts every client on one side.

import { leadersOf } from "../../engine/leaders.js";
import { serverNextTo, usualOrder, usualSeats } from "../../engine/seats.js";
import { decidesOneValue } from "../../engine/terms.js";
import { quorumOf } from "../../views/stage/islands.js";
import { ringPoints } from "../../views/stage/ring.js";

/** @import { Seats } from "../../engine/seats.js" */
/** @import { Frame, Info } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */

/** @typedef {Pick<Frame, "nodes" | "clients" | "cuts">} Cluster */

/** How much further round the ring a client looks for the minority, as a fraction of a turn. */
const LEAN = 0.1;
/** One side is above the other if their centres are closer than this, as a fraction of the ring's width. */
const LEVEL = 0.01;

/**
 * Returns the largest minority that contains the leader, or the last server if there is no leader. Its
 * servers are neighbours on the ring. In a cluster of two, neither side is a majority.
 * @param {Pick<Frame, "nodes">} frame
 * @param {Seats} [seats] the run's seats, if it has its own
 */
export function leaderMinority(frame, seats) {
  const names = seats?.servers ?? usualOrder(frame.nodes);
  const last = names.indexOf(leadersOf(frame)[0]?.name ?? names[names.length - 1]);
  const size = Math.max(1, Math.floor((names.length - 1) / 2));
  return Array.from({ length: size }, (_, n) => names[(last - n + names.length) % names.length]).reverse();
}

/**
 * Returns the call that partitions the cluster into the given groups of servers, plus one for all the others.
 * A client that sits next to the smallest group, or almost next to it, joins that group. Otherwise the first client
 * does. The rest join the largest. A single client stays connected to everyone, because it couldn't otherwise write to
 * both sides.
 * @param {Cluster} frame
 * @param {string[][]} groups
 * @param {Seats} [seats] the run's seats, if it has its own
 * @returns {Call}
 */
export function partitionCall({ nodes, clients }, groups, seats = usualSeats({ nodes, clients })) {
  const named = groups.flat();
  const others = nodes.map(({ name }) => name).filter((name) => !named.includes(name));
  const sides = [...groups, others].filter(({ length }) => length > 0).map((side) => [...side]);
  const hasClients = clients.some(({ name }) => named.includes(name));
  if (sides.length < 2 || clients.length < 2 || hasClients) return ["partition", [groups]];

  const bySize = [...sides].sort((a, b) => a.length - b.length);
  const [smallest, largest] = [bySize[0], bySize[bySize.length - 1]];
  const isNear = (/** @type {number} */ lean) => (/** @type {{ name: string }} */ client) =>
    smallest.includes(serverNextTo(client.name, seats, lean));
  const stranded = clients.find(isNear(0)) ?? clients.find(isNear(LEAN)) ?? clients[0];
  for (const client of clients) (client === stranded ? smallest : largest).push(client.name);
  return ["partition", [sides]];
}

/**
 * Puts the clients on the sides of every partition among the calls.
 * @param {Cluster} frame
 * @param {Call[]} calls
 * @param {Seats} [seats] the run's seats, if it has its own
 */
export function withClients(frame, calls, seats) {
  return calls.map((call) => {
    const [method, [groups] = []] = call;
    return method === "partition" ? partitionCall(frame, /** @type {string[][]} */ (groups), seats) : call;
  });
}

/**
 * Returns the server that should get a command when there is no leader. Left to itself, a client may try one that is
 * down or cut off, so this picks the best-connected one that a client can reach.
 * @param {Cluster} frame
 * @returns {string | null} null if any server will do, or none can be reached
 */
export function reachableServer({ nodes, clients, cuts }) {
  const running = nodes.filter(({ up, paused, membership }) => up && !paused && !membership);
  if (cuts.length === 0 && running.length === nodes.length) return null;

  /** @type {(server: { name: string }, others: { name: string }[]) => number} */
  const linksTo = (server, others) =>
    others.filter(({ name }) => isConnected(cuts, name, server.name)).length;
  const reachable = running.filter((server) => linksTo(server, clients) > 0);
  return reachable.sort((a, b) => linksTo(b, running) - linksTo(a, running))[0]?.name ?? null;
}

/**
 * Returns the minority and the majority of a partition from left to right, each with the server that should get its
 * commands. It is empty unless a write would fare differently on the two sides.
 * @param {Cluster & Parameters<typeof quorumOf>[1]} frame
 * @param {Info} info
 */
export function sidesToWriteTo(frame, info) {
  const { nodes, clients, cuts, groups } = frame;
  const { seats = usualSeats(frame) } = info;
  if (groups.length !== 2 || groups[0].length === groups[1].length) return [];

  const points = ringPoints(nodes.length, { x: 0, y: 0, w: 1, h: 1 });
  const [minority, majority] = groups
    .toSorted((a, b) => a.length - b.length)
    .map((group, n) => {
      const members = nodes.filter(({ name }) => group.includes(name));
      const [leader] = leadersOf({ nodes: members });
      const { name: server, commit } =
        leader ?? members.find(({ up, paused }) => up && !paused) ?? members[0];
      return {
        side: n === 0 ? "minority" : "majority",
        server,
        hasDecided: decidesOneValue(info) && commit > 0,
        hasLeader: leader !== undefined,
        hasQuorum: quorumOf(group, frame).status === "quorum",
        writers: clients.filter(({ name }) => isConnected(cuts, name, server)),
        x: group.reduce((sum, name) => sum + points[seats.servers.indexOf(name)].x, 0) / group.length,
      };
    });

  // A client that reaches both sides takes its write to the majority, unless a stale leader keeps it and it isn't
  // retried. Until the majority has a leader, the old one may still step down and send the client away.
  const hasStaleLeader = minority.hasLeader && majority.hasLeader;
  const isStranded = minority.writers.every(
    (client) => !majority.writers.includes(client) || (hasStaleLeader && client.retriesManually),
  );
  const hasWriters = minority.writers.length > 0 && majority.writers.length > 0;
  const isStuck = isStranded && !minority.hasQuorum && !minority.hasDecided;
  if (!hasWriters || !isStuck || !majority.hasQuorum) return [];

  return minority.x < majority.x + LEVEL ? [minority, majority] : [majority, minority];
}

/**
 * True while a stranded leader is waiting for its write, in a protocol where that has to come first. With the default timers,
 * such a leader steps down before the majority has replaced it.
 * @param {Parameters<typeof sidesToWriteTo>[0]} frame
 * @param {Info} info
 */
export function isMinoritysTurn(frame, info) {
  const sides = info.protocol.timesOutTogether ? sidesToWriteTo(frame, info) : [];
  const led = sides.filter(({ hasLeader }) => hasLeader);
  return led.length === 1 && led[0].side === "minority" && led[0].writers.every(isIdle);
}

/** @param {Frame["clients"][number]} client */
const isIdle = ({ ops }) => ops.every(({ outcome }) => outcome !== "pending");

/**
 * Whether a request and its reply can both get through.
 * @param {Cluster["cuts"]} cuts
 * @param {string} a
 * @param {string | null} b
 */
function isConnected(cuts, a, b) {
  return !cuts.some(({ from, to }) => (from === a && to === b) || (from === b && to === a));
}

/**
 * Returns the client that should send a command: one that can reach the server, and is idle if possible.
 * @param {Cluster} frame
 * @param {string | null} server null if any server will do
 * @returns {string | undefined} undefined if the cluster has no clients
 */
export function clientFor({ clients, cuts }, server) {
  const reaching = clients.filter(({ name }) => isConnected(cuts, name, server));
  return (reaching.find(isIdle) ?? reaching[0] ?? clients[0])?.name;
}
