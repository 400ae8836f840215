// Starts worker threads for users' programs, and gives them the interface of a browser's workers.

import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";

/** @returns {import("../../engine/worker/remote.js").WorkerHandle} */
function connect() {
  const thread = new Worker(new URL("./program-worker.js", import.meta.url));
  const handle = {
    onmessage: null,
    onerror: null,
    postMessage: (request) => thread.postMessage(request),
    terminate: () => thread.terminate(),
  };

  thread.on("message", (data) => handle.onmessage?.({ data }));
  thread.on("error", (error) => handle.onerror?.(error));
  return handle;
}

/** @type {import("../program/coordinator.js").Pool} */
export const THREADS = { connect, size: availableParallelism() };
