// Keeps a live figure's clients from retrying during the user's partition, because a retry would hide which write
// survived. The switches are ordinary actions, so they follow the run when the user steps back or shares it.
//
// A switch precedes its action where it can, because the headline is about the last one.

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

/**
 * Returns the call that switches retries off, if the user is about to partition the network.
 * @param {Frame} frame
 * @param {Call[]} calls
 */
export function retriesOff(frame, calls) {
  return areOn(frame) && calls.some(isPartition) ? [SWITCH.off] : [];
}

/**
 * Performs actions, and switches retries back on if they end the user's partition.
 * @param {Cursor} cursor
 * @param {Call[]} calls
 */
export async function actWithRetries(cursor, calls) {
  const before = calls.some(isHeal) && areOffForPartition(cursor) ? [SWITCH.on] : [];
  await cursor.act(...before, ...calls);
  if (cursor.frame.cuts.length === 0 && areOffForPartition(cursor)) await cursor.act(SWITCH.on);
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
