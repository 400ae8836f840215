// Runs several searches in parallel, each with its own seed. The counterexample that took the fewest runs
// wins, or the one from the earlier seed in a tie, so the result doesn't depend on which worker is faster.

import { messageOf } from "../../engine/errors.js";
import { loadSearch } from "../../engine/load-wasm.js";
import { Service } from "../../engine/service.js";
import { Remote } from "../../engine/worker/remote.js";
import { startSearchWorker } from "../../workers.js";
import { runSearch } from "./search-loop.js";

/** @import { SearchView } from "../../engine/types" */
/** @import { SearchRequest } from "./search-loop.js" */

/** @typedef {{ view?: SearchView, error?: string, inPage?: boolean }} SearchUpdate */
/** @typedef {{ close: () => void }} SearchWorker */
/** @typedef {(request: SearchRequest, onupdate: (update: SearchUpdate) => void) => SearchWorker} Start */

/**
 * The combined progress of all the searches.
 * @typedef {object} Progress
 * @property {"searching" | "shrinking" | "found" | "nothing" | "failed"} stand
 * @property {number} runs
 * @property {number} of
 * @property {number} events
 * @property {number} ms the elapsed time
 * @property {boolean} inPage true if no worker could start
 * @property {SearchView | null} finder the search whose counterexample won
 * @property {string[]} tried a sentence for each seed that describes what was tried
 * @property {string} error
 */

export class ParallelSearch {
  /**
   * @param {Omit<SearchRequest, "seed">} request
   * @param {number[]} seeds
   * @param {(progress: Progress) => void} onprogress
   * @param {{ start?: Start, clock?: () => number }} [parts]
   */
  constructor(request, seeds, onprogress, { start = startSearch, clock = () => performance.now() } = {}) {
    this.onprogress = onprogress;
    this.clock = clock;
    this.began = clock();
    this.of = request.runs * seeds.length;
    this.inPage = false;
    this.error = "";
    this.over = false;
    /** @type {(SearchView | null)[]} */
    this.views = seeds.map(() => null);
    this.workers = seeds.map((seed, n) => start({ ...request, seed }, (update) => this.update(n, update)));
  }

  /**
   * @param {number} n the index of the search
   * @param {SearchUpdate} update
   */
  update(n, { view, error = "", inPage = false }) {
    if (this.over) return;
    this.views[n] = view ?? this.views[n];
    this.error = error;
    this.inPage ||= inPage;

    const progress = this.progress();
    if (progress.stand !== "searching" && progress.stand !== "shrinking") this.close();
    this.onprogress(progress);
  }

  /** @returns {Progress} */
  progress() {
    const views = this.views.filter((view) => view !== null);
    const finder = this.winner();
    const sum = (/** @type {"runs" | "events"} */ key) => views.reduce((total, view) => total + view[key], 0);
    return {
      stand: this.phase(finder !== null),
      runs: sum("runs"),
      of: this.of,
      events: sum("events"),
      ms: this.clock() - this.began,
      inPage: this.inPage,
      finder,
      tried: views.map(({ tried }) => tried),
      error: this.error,
    };
  }

  /** Returns the search whose counterexample wins, or null while another one could still beat it. */
  winner() {
    // A search's count of runs only grows, so one that is ranked lower can never overtake the first.
    const contenders = this.views.filter((view) => view?.stand !== "nothing");
    const [first] = contenders.toSorted((a, b) => (a?.runs ?? 0) - (b?.runs ?? 0));
    return first?.found ? first : null;
  }

  /**
   * @param {boolean} found
   * @returns {Progress["stand"]}
   */
  phase(found) {
    if (this.error) return "failed";
    if (found) return "found";
    if (this.views.every((view) => view?.stand === "nothing")) return "nothing";
    return this.views.some((view) => view?.stand === "shrinking" || view?.found) ? "shrinking" : "searching";
  }

  /** Stops all the searches. */
  close() {
    this.over = true;
    for (const worker of this.workers) worker.close();
  }
}

/** The pace on the main thread: short slices, so that the page stays responsive. */
const IN_PAGE = {
  sliceMs: 8,
  rest: () => new Promise((/** @type {(value: void) => void} */ resolve) => setTimeout(resolve)),
};

/**
 * Starts one search, in a worker or on the main thread.
 * @param {SearchRequest} request
 * @param {(update: SearchUpdate) => void} onupdate
 * @returns {SearchWorker}
 */
function startSearch(request, onupdate) {
  let over = false;
  let inPage = false;
  const report = (/** @type {SearchView} */ view) => onupdate({ view, inPage });
  const searchInPage = async () => {
    inPage = true;
    const { Search } = await loadSearch();
    const pace = { ...IN_PAGE, isOver: () => over };
    return { search: (/** @type {SearchRequest} */ request) => runSearch(Search, request, pace, report) };
  };

  const service = new Service(() => new Remote(startSearchWorker, searchInPage, { onprogress: report }));
  service.call("search", request).catch((error) => onupdate({ error: messageOf(error) }));

  return {
    close: () => {
      over = true;
      service.close();
    },
  };
}
