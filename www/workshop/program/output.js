// Collects what a program prints during a whole run, for the editor's console. The engine doesn't record output, so
// this interprets each event again. It works in short slices, because the same worker plays the run.

/** @import { ConsoleLine, Interpreter, OutputSlice, ProgramRun, StepNotes } from "./types" */

/** How long one call may keep the worker busy, in milliseconds. */
const SLICE_MS = 30;
/** How many events to fetch from the engine at once. */
const BATCH = 256;
/** The total length of the requests whose output is cached, in characters. */
const MAX_CACHED = 8_000_000;

export class OutputReader {
  /**
   * The trace lines of the events whose output has been returned.
   * @type {string[]}
   */
  #trace = [];
  /** The run's scenario at the last call. */
  #scenario = "";
  /**
   * The output of earlier requests. Most events are heartbeats, which repeat exactly.
   * @type {Map<string, StepNotes["output"]>}
   */
  #cache = new Map();
  #cachedLength = 0;

  /**
   * @param {ProgramRun} run
   * @param {{ source: string, interpreter: Interpreter }} program
   */
  constructor(run, { source, interpreter }) {
    this.run = run;
    this.interpreter = interpreter;
    this.canPrint = source.includes("console");
  }

  /**
   * Returns the next slice of output.
   * @param {number} until the position to stop at
   * @returns {OutputSlice}
   */
  read(until) {
    if (!this.canPrint) return { after: 0, lines: [], isDone: true };

    const deadline = performance.now() + SLICE_MS;
    this.#forgetChangedEvents();
    const after = this.#trace.length;
    const trace = after < until ? this.run.lines(after, Math.min(BATCH, until - after)) : [];
    const calls = this.run.callsBetween(after, after + trace.length);

    /** @type {ConsoleLine[]} */
    const lines = [];
    for (const event of trace) {
      this.#trace.push(event);
      for (const { request, ...origin } of calls.filter(({ position }) => position === this.#trace.length)) {
        lines.push(...this.#outputOf(request).map((printed) => ({ ...origin, ...printed })));
      }
      if (performance.now() > deadline) break;
    }

    return { after, lines, isDone: trace.length === 0 || this.#trace.length >= until };
  }

  /** Goes back to the first event that is different, if the user has changed the run. */
  #forgetChangedEvents() {
    const scenario = this.run.toText();
    if (scenario === this.#scenario) return;
    this.#scenario = scenario;

    for (let from = 0; from < this.#trace.length; from += BATCH) {
      const current = this.run.lines(from, BATCH);
      const changed = this.#trace.slice(from, from + BATCH).findIndex((line, n) => line !== current[n]);
      if (changed >= 0) this.#trace.length = from + changed;
    }
  }

  /** @param {string} request */
  #outputOf(request) {
    const cached = this.#cache.get(request);
    if (cached) return cached;

    if (this.#cachedLength > MAX_CACHED) {
      this.#cache.clear();
      this.#cachedLength = 0;
    }

    const { output } = this.interpreter.explain(request);
    this.#cache.set(request, output);
    this.#cachedLength += request.length;
    return output;
  }
}
