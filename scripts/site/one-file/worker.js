// Bundles all the page's workers into one script. The worker's name selects which one runs.

const WORKERS = import.meta.glob([
  "../../../www/engine/worker.js",
  "../../../www/operator/histories/worker.js",
  "../../../www/operator/planner/worker.js",
  "../../../www/playground/search/search-worker.js",
  "../../../www/views/panel/editor/author-worker.js",
]);

WORKERS[`../../../www/${globalThis.name}`]();
