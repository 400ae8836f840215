// The worker thread for `scripts/explored.mjs --page`. It runs one search with the page's engine.

import { parentPort, workerData } from "node:worker_threads";
import { runSearch } from "../../www/playground/search/search-loop.js";
import { loadEngine } from "../build/engine.mjs";

/** Uses the same time slice as www/playground/search/search-worker.js. */
const PACE = { sliceMs: 50, rest: async () => {}, isOver: () => false };

const { Search } = await loadEngine();
await runSearch(Search, workerData, PACE, (view) => parentPort?.postMessage(view));
