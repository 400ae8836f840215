// The host for the runs of a user's program. Each `Connection` gets a worker of its own, so that a program that
// has to be stopped doesn't take other runs with it.

import { startProgramWorker } from "../../workers.js";
import { WatchedWorker } from "./watchdog.js";

/** @import { Host } from "../../engine/worker-host.js" */

/** @returns {Host} */
export const startProgramHost = () => new WatchedWorker(startProgramWorker);
