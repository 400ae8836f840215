// Replays the frozen links to programs (tests/javascript/workshop/frozen.js) in the worker of write.html.

import { changedLinks } from "../../javascript/workshop/frozen.js";

/** True once the page's own program is running. Runs in the page. */
export const isProgramRunning = () => Boolean(document.querySelector("write-page")?.workbench?.running);

/** Makes calls on a run of its own in the page's worker. Runs in the page. */
function callInPage(calls) {
  const unusedRunId = 0; // any ID other than that of the run on screen
  return document.querySelector("write-page").cluster.connection.host.call(unusedRunId, calls);
}

/**
 * Returns the names of the links that play differently in the browser.
 * @param {(work: Function, ...args: unknown[]) => Promise<any>} run evaluates a function in the page
 */
export async function findMismatchedPrograms(run) {
  await run(() => document.querySelector("write-page").cluster.pause()); // drawing competes for the CPU
  return changedLinks((calls) => run(callInPage, calls));
}
