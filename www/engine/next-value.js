// Picks the next value to write to x. No client has written it before, so every write is distinguishable.

/** @import { Frame } from "./types" */

/** @param {Pick<Frame, "nodes" | "clients">} frame */
export function nextValue({ nodes, clients }) {
  const requested = clients.flatMap(({ ops }) => ops.map(({ text }) => text));
  const stored = nodes.flatMap(({ cells, state }) => [state, ...cells.map(({ text }) => text)]);
  const written = [...[...requested, ...stored].join(" ").matchAll(/\bx=(\d{1,9})\b/g)];
  return 1 + Math.max(0, ...written.map(([, number]) => Number(number)));
}

/**
 * Returns the next write and the client that should send it, preferring an idle one. Returns null if there
 * are no clients.
 * @param {Pick<Frame, "nodes" | "clients">} frame
 */
export function nextWrite(frame) {
  const { clients } = frame;
  const idle = clients.find(({ ops }) => ops.every(({ outcome }) => outcome !== "pending"));
  const client = (idle ?? clients[0])?.name;
  return client ? { client, pair: `x=${nextValue(frame)}` } : null;
}
