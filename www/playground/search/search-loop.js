// Runs a search in slices, so that it can report its progress and be cancelled.

/** @import { Search, SearchConstructor, SearchView } from "../../engine/types" */

/**
 * What to search: a protocol with varying settings, or the settings of the scenario in `text`.
 * @typedef {{ protocol: string, text?: string, without: string[], seed: number, runs: number }} SearchRequest
 */

/**
 * @typedef {object} Pace
 * @property {number} sliceMs the time budget for a slice, in milliseconds
 * @property {() => Promise<void>} rest yields to other work between slices
 * @property {() => boolean} isOver returns true once the search is cancelled
 * @property {() => number} [clock] returns the time in milliseconds
 */

/** How often progress is reported, in milliseconds. */
const REPORT_MS = 100;

/**
 * Runs a search to completion, reporting progress periodically and at the end.
 * @param {SearchConstructor} maker
 * @param {SearchRequest} request
 * @param {Pace} pace
 * @param {(view: SearchView) => void} report
 */
export async function runSearch(maker, request, pace, report) {
  const { sliceMs, rest, isOver, clock = () => performance.now() } = pace;
  const search = begin(maker, request);
  let events = 500;
  let reportedAt = clock();

  try {
    while (!isOver()) {
      const began = clock();
      const isPlaying = search.advance(events);
      const now = clock();

      if (!isPlaying || now - reportedAt >= REPORT_MS) {
        reportedAt = now;
        report(search.view());
      }
      if (!isPlaying) return;

      events = nextSliceSize(events, now - began, sliceMs);
      await rest();
    }
  } finally {
    search.free();
  }
}

/**
 * @param {SearchConstructor} maker
 * @param {SearchRequest} request
 * @returns {Search}
 */
function begin(maker, { protocol, text, without, seed, runs }) {
  return text === undefined
    ? maker.ofProtocol(protocol, without, seed, runs)
    : maker.ofText(text, without, seed, runs);
}

/**
 * Returns the number of events for the next slice, based on how long the last one took.
 * @param {number} events
 * @param {number} took
 * @param {number} sliceMs
 */
function nextSliceSize(events, took, sliceMs) {
  if (took > sliceMs) return Math.max(50, Math.floor(events / 2));
  return took < sliceMs / 2 ? events * 2 : events;
}
