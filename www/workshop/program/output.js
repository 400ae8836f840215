// Collects what a program prints during a whole run, for the editor's console. The engine doesn't record output, so
// this steps through a copy of the run and interprets each event again. It works in short slices, because the same
// worker plays the run.

/** @import { ConsoleLine, Interpreter, OutputSlice, ProgramEngine, ProgramRun, StepNotes } from "./types" */

/** How long one call may keep the worker busy, in milliseconds. */
const SLICE_MS = 30;
/** How many events to fetch from the engine at once. */
const BATCH = 256;
/** The total length of the requests whose output is cached, in characters. */
const MAX_CACHED = 8_000_000;

export class OutputReader {
  /** The position up to which the output has been returned. */
  #position = 0;
  /** The scenario that the copy was opened from. */
  #text = "";
  /** @type {ProgramRun | null} */
  #copy = null;
  /**
   * The results of earlier requests. Most events are heartbeats, which repeat exactly.
   * @type {Map<string, Pick<StepNotes, "server" | "output">>}
   */
  #cache = new Map();
  #cachedLength = 0;

  /**
   * @param {ProgramEngine} engine
   * @param {ProgramRun} run
   * @param {{ source: string, interpreter: Interpreter }} program
   */
  constructor(engine, run, { source, interpreter }) {
    this.engine = engine;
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
    const copy = this.#currentCopy();
    const after = this.#position;

    /** @type {ConsoleLine[]} */
    const lines = [];
    const events = after < until ? this.run.events(after, Math.min(BATCH, until - after)) : [];
    for (const { position, at, place } of events) {
      copy.seek(position);
      const results = copy.calls().map((request) => this.#outputOf(request));
      for (const { server, output } of results) {
        // A liar's second copy runs under the liar's name, but the picture gives it a name of its own.
        const name = results.length === 1 && place?.startsWith("n") ? place : server;
        lines.push(...output.map(({ line, text }) => ({ position, at, server: name, line, text })));
      }

      this.#position = position;
      if (performance.now() > deadline) break;
    }

    return { after, lines, isDone: events.length === 0 || this.#position >= until };
  }

  close() {
    this.#copy?.free();
    this.#copy = null;
  }

  /** Returns a copy of the run. If the user has changed the run, reading goes back to the first difference. */
  #currentCopy() {
    const text = this.run.text();
    if (this.#copy && text === this.#text) return this.#copy;

    if (this.#copy) this.#position = commonLength(this.#copy, this.run, this.#position);
    this.close();
    this.#copy = this.engine.Run.fromText(text);
    this.#text = text;
    return this.#copy;
  }

  /** @param {string} request */
  #outputOf(request) {
    const cached = this.#cache.get(request);
    if (cached) return cached;

    if (this.#cachedLength > MAX_CACHED) {
      this.#cache.clear();
      this.#cachedLength = 0;
    }

    const { server, output } = this.interpreter.explain(request);
    this.#cache.set(request, { server, output });
    this.#cachedLength += request.length;
    return { server, output };
  }
}

/**
 * Returns the number of events at the start of two runs that are the same, up to a limit.
 * @param {ProgramRun} one
 * @param {ProgramRun} other
 * @param {number} limit
 */
function commonLength(one, other, limit) {
  for (let from = 0; from < limit; from += BATCH) {
    const [ours, theirs] = [one, other].map((run) => run.lines(from, Math.min(BATCH, limit - from)));
    const different = ours.findIndex((line, n) => line !== theirs[n]);
    if (different >= 0) return from + different;
  }
  return limit;
}
