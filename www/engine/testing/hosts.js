// Hosts for tests: one on the main thread, and one that is reached through worker-style messages.

import { MainThreadHost } from "../main-thread-host.js";
import { RunTable } from "../run-table.js";
import { answerCalls, Remote } from "../worker/remote.js";

/** @import { RunConstructor } from "../types" */
/** @import { WorkerHandle, ServiceFactory } from "../worker/remote.js" */

/**
 * Returns a fake worker that runs on the current thread but uses real messages.
 * @param {ServiceFactory} createService
 * @returns {WorkerHandle}
 */
export function sameThreadWorker(createService) {
  const { port1, port2 } = new MessageChannel();
  answerCalls(port2, createService);
  return Object.assign(port1, { terminate: () => port1.close() });
}

/**
 * Returns a factory for each kind of host.
 * @param {RunConstructor} maker
 */
export function transports(maker) {
  const createService = async () => new RunTable(maker);
  return {
    "in the page": () => new MainThreadHost(maker),
    "in a worker": () =>
      new Remote(
        () => sameThreadWorker(createService),
        async () => new MainThreadHost(maker),
      ),
  };
}
