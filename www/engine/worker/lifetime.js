// Detects that a worker has died without sending a message. The worker holds a Web Lock for its whole life,
// and the page waits for that lock. There is no timeout, so a busy worker is never mistaken for a dead one.

/**
 * Holds a lock until this worker ends.
 * @param {number} [copy] a suffix that makes the lock's name unique
 * @returns {Promise<string>} the lock's name, or an empty string if locks are unavailable (for example,
 *   without HTTPS)
 */
export async function holdLock(copy = 0) {
  const name = `consensus-playground.worker.${performance.timeOrigin}.${copy}`;
  const isHeld = await new Promise((resolve) => {
    /** @param {Lock | null} lock */
    const hold = (lock) => {
      resolve(lock !== null);
      return lock && new Promise(() => {});
    };
    if (navigator.locks)
      navigator.locks.request(name, { ifAvailable: true }, hold).catch(() => resolve(null));
    else resolve(null);
  });

  if (isHeld === null) return "";
  return isHeld ? name : holdLock(copy + 1); // another worker started at the same instant
}

/**
 * Calls `onend` once the worker holding the named lock has ended.
 * @param {string} name
 * @param {() => void} onend
 */
export function awaitEnd(name, onend) {
  navigator.locks.request(name, onend).catch(() => {}); // the request fails if the page itself is closing
}
