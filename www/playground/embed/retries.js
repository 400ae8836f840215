// Keeps a live figure's clients from retrying during the user's partition, because a retry would hide which write
// survived. The switches are ordinary actions, so they follow the run when the user steps back or shares it.
//
// Switching them on also affects the requests in progress, so they stay off until those have ended.

/** @import { Frame } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { Cursor } from "../../views/player/cursor.js" */

/** @type {Record<"on" | "off", Call>} */
const SWITCH = { on: ["act", ["switch auto-retry on"]], off: ["act", ["switch auto-retry off"]] };

/** @param {Call} call */
export const isPartition = ([method]) => method === "partition";
/** @param {Call} call */
const isHeal = ([method, args]) => (method === "act" ? args?.[0] : method) === "heal";
/** @param {Frame} frame */
const areOn = ({ clients }) => clients.some(({ retriesManually }) => !retriesManually);
/** @param {Frame} frame */
const isWaiting = ({ clients }) => clients.some(({ ops }) => ops.at(-1)?.outcome === "pending");

/**
 * Returns the call that switches retries off, if the user is about to partition the network.
 * @param {Frame} frame
 * @param {Call[]} calls
 */
export function retriesOff(frame, calls) {
  return areOn(frame) && calls.some(isPartition) ? [SWITCH.off] : [];
}

/**
 * True if the user is about to heal their partition while a client is still waiting for its result.
 * @param {Cursor} cursor
 * @param {Call[]} calls
 */
export function healsEarly(cursor, calls) {
  return calls.some(isHeal) && isWaiting(cursor.frame) && areOffForPartition(cursor);
}

/**
 * Performs actions, and switches retries back on once the user's partition is over and no client is waiting.
 * @param {Cursor} cursor
 * @param {Call[]} calls
 */
export async function actWithRetries(cursor, calls) {
  const canRestore = () => !isWaiting(cursor.frame) && areOffForPartition(cursor);
  const isOver = calls.some(isHeal) || (cursor.frame.cuts.length === 0 && !calls.some(isPartition));

  await cursor.act(...(isOver && canRestore() ? [SWITCH.on] : []), ...calls);
  if (cursor.frame.cuts.length === 0 && canRestore()) await cursor.act(SWITCH.on);
}

/**
 * True if retries were last switched off along with a partition, rather than by a setting or for their own sake.
 * @param {Cursor} cursor
 */
function areOffForPartition({ frame, run }) {
  const past = run.window?.actions.filter(({ position }) => position <= frame.position) ?? [];
  const last = past.findLast(({ info }) => info.kind === "auto-retry");
  const next = last && past[past.indexOf(last) + 1];
  return !areOn(frame) && next?.info.kind === "partition" && next.at === last?.at;
}
