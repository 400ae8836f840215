// A search in a worker of its own, or a part of a run's futures. To cancel it, the page ends the worker.

import { loadSearch } from "../../engine/load-wasm.js";
import { serve } from "../../engine/worker/serve.js";
import { futuresSession } from "./futures-session.js";
import { runSearch } from "./search-loop.js";

/** @import { SearchOrder } from "./search-loop.js" */

const PACE = { sliceMs: 50, rest: async () => {}, isOver: () => false };

serve(async (report) => {
  const { Search, Futures } = await loadSearch();
  return {
    search: (/** @type {SearchOrder} */ order) => runSearch(Search, order, PACE, report),
    ...futuresSession(Futures),
  };
});
