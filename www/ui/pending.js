// Tracks the work that the page has started and not yet finished, so that `settled` can tell when the screen and
// the address are final. Modules that load on demand and requests to workers go through `track`, and timers that
// only batch work or absorb a double click go through `delay`.

/** @typedef {{ cancel: () => void, run: () => void }} Delay */

/** @type {Set<Promise<unknown>>} */
const tasks = new Set();
/** @type {Set<Delay>} */
const delays = new Set();
/** Incremented by all activity, so that work which starts and ends within one frame is noticed too. */
let activity = 0;

/** Records work that will be over by the end of the next animation frame, such as rendering. */
export function noteActivity() {
  activity += 1;
}

/**
 * Keeps the page unsettled until a task has finished, and passes its result on.
 * @template T
 * @param {Promise<T>} task
 * @returns {Promise<T>}
 */
export function track(task) {
  noteActivity();
  tasks.add(task);
  return task.finally(() => tasks.delete(task));
}

/**
 * Like `setTimeout`, for a wait whose length doesn't affect the outcome. `settled` cuts it short.
 * @param {() => unknown} work
 * @param {number} ms
 * @returns {Delay}
 */
export function delay(work, ms) {
  const cancel = () => {
    clearTimeout(timer);
    delays.delete(handle);
  };
  const run = () => {
    cancel();
    track(Promise.resolve(work()));
  };

  const handle = { cancel, run };
  const timer = setTimeout(run, ms);
  delays.add(handle);
  return handle;
}

/** Resolves once no import or request is in flight, including those that the current ones lead to. */
export async function idle() {
  while (tasks.size > 0) {
    await Promise.allSettled(tasks);
    await nextTask(); // lets whoever awaited the results start their next request
  }
}

/** Resolves once a whole frame has passed with nothing loading, computing, rendering or waiting to be written. */
export async function settled() {
  let seen;
  do {
    seen = activity;
    for (const { run } of [...delays]) run();
    await idle();
    await new Promise(requestAnimationFrame);
    await nextTask(); // resize observers run after the frame's callbacks
    if (document.fonts.status === "loading") await track(document.fonts.ready);
  } while (activity !== seen || delays.size > 0);
}

function nextTask() {
  return new Promise((resolve) => setTimeout(resolve));
}
