// Starts the page's workers. Only this module names the worker files, so a build that stores them elsewhere
// only has to replace this module.

import { startAnywhere } from "./engine/worker/start-anywhere.js";
import engineAddress from "./engine/worker.js?worker&url";
import programAddress from "./workshop/program/worker.js?worker&url";

/** Starts the engine for one page or figure. */
export const startEngineWorker = () =>
  startAnywhere(
    () => new Worker(new URL("./engine/worker.js", import.meta.url), { type: "module" }),
    engineAddress,
  );

/** Connects to the engine shared by all pages of this origin. */
export const shareEngineWorker = () =>
  new SharedWorker(new URL("./engine/worker.js", import.meta.url), { type: "module" });

/** Starts a worker that runs a user's program. */
export const startProgramWorker = () =>
  startAnywhere(
    () => new Worker(new URL("./workshop/program/worker.js", import.meta.url), { type: "module" }),
    programAddress,
  );

export const startSearchWorker = () =>
  new Worker(new URL("./playground/search/search-worker.js", import.meta.url), { type: "module" });

export const startAuthorWorker = () =>
  new Worker(new URL("./views/panel/editor/author-worker.js", import.meta.url), { type: "module" });

/** Starts the worker that simulates plans. */
export const startPlanWorker = () =>
  new Worker(new URL("./operator/planner/worker.js", import.meta.url), { type: "module" });

/** Starts the worker that checks client histories. */
export const startHistoryWorker = () =>
  new Worker(new URL("./operator/histories/worker.js", import.meta.url), { type: "module" });
