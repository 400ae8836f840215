// Picks the next event in manual mode when the user doesn't choose one.

/** @import { Frame } from "./types" */
/** @import { Call } from "./worker-host.js" */

/**
 * Returns the call for the next due event. Messages come first, then disk syncs, then timers.
 * @param {Frame} frame
 * @returns {Call | null}
 */
export function dueCall({ nodes, messages }) {
  /**
   * @param {{ dueAt: number }} a
   * @param {{ dueAt: number }} b
   */
  const byTime = (a, b) => a.dueAt - b.dueAt;

  const [message] = messages.filter(({ lost }) => !lost).sort(byTime);
  if (message) return ["deliver", [message.id]];

  const busy = nodes.find(({ unsynced, disk }) => unsynced > 0 && !disk?.faulty);
  if (busy) return ["sync", [busy.name]];

  const timers = nodes.flatMap(({ name, timers }) => timers.map(({ key, dueAt }) => ({ name, key, dueAt })));
  const [timer] = timers.sort(byTime);
  return timer ? ["fire", [timer.name, timer.key]] : null;
}
