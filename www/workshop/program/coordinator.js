// Spreads an attack over several workers, in browsers and in Node.
//
// The schedules are divided into numbered batches, which are handed out in order. The verdict comes from the
// lowest-numbered batch that fails, so it doesn't depend on how many workers there are or which is fastest.
// That is what makes a grade reproducible.

import { Service } from "../../engine/service.js";
import { ProgramError } from "./mistake.js";
import { WatchedWorker } from "./watchdog.js";

/** @import { WorkerHandle } from "../../engine/worker/remote.js" */
/** @import { AttackOptions, AttackResult, BatchView, Failure, Inspection, Mistake, Program } from "./types" */

/** @typedef {Service<import("./session.js").ProgramSession>} Worker */
/**
 * @typedef {object} Pool
 * @property {() => WorkerHandle} connect starts a worker
 * @property {number} size the maximum number of workers
 */

export const DEFAULT_SEED = 1;
export const DEFAULT_SCHEDULES = 20_000;
/** A first result is reported after this many schedules. */
const FIRST_SCHEDULES = 1_000;
/** Limits the memory that an attack uses on machines with many cores. */
const MAX_WORKERS = 16;

/**
 * Searches for a run that breaks a program. Rejects with the signal's reason if it is cancelled.
 * @param {Pool} pool
 * @param {Program} program
 * @param {AttackOptions} [options]
 * @returns {Promise<AttackResult>}
 */
export async function attackWith(pool, { source, stage }, options = {}) {
  const { signal } = options;
  signal?.throwIfAborted();

  const coordinator = new Coordinator(pool, { source, stage }, options);
  const release = () => coordinator.release();
  signal?.addEventListener("abort", release);

  try {
    const result = await coordinator.run();
    signal?.throwIfAborted();
    return result;
  } catch (error) {
    signal?.throwIfAborted();
    const cause = error instanceof Error && error.cause ? error.cause : error;
    if (!(cause instanceof ProgramError)) throw error;
    return {
      verdict: "invalid",
      mistake: { line: cause.line, column: cause.column, message: cause.message },
    };
  } finally {
    signal?.removeEventListener("abort", release);
    release();
  }
}

class Coordinator {
  /**
   * @param {Pool} pool
   * @param {Program} program
   * @param {AttackOptions} options
   */
  constructor(pool, program, options) {
    this.pool = pool;
    this.program = program;
    this.seed = options.seed ?? DEFAULT_SEED;
    this.budget = options.schedules ?? DEFAULT_SCHEDULES;
    this.servers = options.servers ?? 0;
    this.earlier = options.earlier ?? [];
    this.onProgress = options.onProgress;
    this.onFirstResult = options.onFirstResult;
    /** How many of the first schedules have finished without a failure. */
    this.clean = 0;
    /** @type {Mistake[]} */
    this.warnings = [];
    this.batchSize = 0;
    /** The next batch to hand out. */
    this.next = 0;
    /** The lowest batch that is known to fail. */
    this.firstFailing = Number.POSITIVE_INFINITY;
    /**
     * Produces the result for that batch, once it has finished.
     * @type {(() => Promise<AttackResult>) | null}
     */
    this.conclude = null;
    /** The total number of schedules that the workers have reported. */
    this.played = 0;
    /**
     * Each worker's batch, and how many of its schedules are included in `played`. A worker that hasn't been
     * given a batch yet has an infinite number, so any failure releases it.
     * @type {Map<Worker, { number: number, played: number }>}
     */
    this.workers = new Map();
  }

  /** @returns {Promise<AttackResult>} */
  async run() {
    // The other workers only start once the program is known to load and to need a search.
    const first = this.startWorker();
    this.batchSize = await first.call("prepare", this.program);

    /** @type {Inspection} */
    const { warnings, obstacle } = await first.call("inspect");
    if (obstacle) return { verdict: "invalid", mistake: obstacle };
    this.warnings = warnings;

    for (const text of this.earlier) {
      const failure = await first.call("replay", text);
      if (failure) return this.failureResult(first, failure, 0);
    }
    const silence = await first.call("checkActivity", this.servers);
    if (silence) return { verdict: "invalid", mistake: silence };

    const count = Math.min(this.pool.size, MAX_WORKERS, Math.ceil(this.budget / this.batchSize));
    const others = Array.from({ length: count - 1 }, () => this.join());
    await this.work(first);
    // Every batch that matters has been handed out, so don't wait for workers that are still starting.
    this.releaseAfter(Number.MAX_SAFE_INTEGER);
    await Promise.all(others);

    return this.conclude?.() ?? { verdict: "passed", seed: this.seed, schedules: this.budget, warnings };
  }

  startWorker() {
    /** @type {Worker} */
    const worker = new Service(
      () => new WatchedWorker(this.pool.connect, (view) => this.follow(worker, view)),
      (remote) => remote.call("prepare", this.program),
    );
    this.workers.set(worker, { number: Number.POSITIVE_INFINITY, played: 0 });
    return worker;
  }

  /** Adds a worker. If it fails to start, for example for lack of memory, the others do its share. */
  async join() {
    const worker = this.startWorker();
    try {
      await worker.call("prepare", this.program);
    } catch {
      return;
    }
    await this.work(worker);
  }

  /**
   * Gives a worker one batch after another until none is needed.
   * @param {Worker} worker
   */
  async work(worker) {
    const batches = this.budget / this.batchSize;
    while (this.workers.has(worker) && this.next < Math.min(this.firstFailing, batches)) {
      const number = this.next++;
      const before = number * this.batchSize;
      const schedules = Math.min(this.batchSize, this.budget - before);
      this.workers.set(worker, { number, played: 0 });

      try {
        /** @type {BatchView} */
        const view = await worker.call("batch", this.seed, number, schedules, this.servers);
        const { failure } = view;
        this.follow(worker, view);
        if (failure) this.fail(number, () => this.failureResult(worker, failure, before + view.schedules));
        else if (before < FIRST_SCHEDULES) this.countClean(schedules);
      } catch (error) {
        // A hang or a crash only counts if no earlier batch fails, like any other failure.
        if (this.workers.has(worker)) this.fail(number, () => Promise.reject(error));
      }
    }
  }

  /** @param {number} schedules the size of one of the first batches */
  countClean(schedules) {
    this.clean += schedules;
    const isOpen = this.clean < this.budget && !Number.isFinite(this.firstFailing);
    if (this.clean >= FIRST_SCHEDULES && isOpen) this.onFirstResult?.(this.clean);
  }

  /**
   * Records a worker's progress.
   * @param {Worker} worker
   * @param {BatchView} view
   */
  follow(worker, { phase, schedules, failure }) {
    const batch = this.workers.get(worker);
    if (!batch) return;

    this.played += schedules - batch.played;
    batch.played = schedules;
    if (phase === "shrinking" || failure) this.fail(batch.number, null);

    const isShrinking = Number.isFinite(this.firstFailing);
    this.onProgress?.({
      phase: isShrinking ? "shrinking" : "searching",
      schedules: this.played,
      of: this.budget,
    });
  }

  /**
   * Records that a batch fails, and abandons the later ones.
   * @param {number} number
   * @param {Coordinator["conclude"]} conclude null while the batch is still shrinking
   */
  fail(number, conclude) {
    if (number > this.firstFailing) return;
    this.firstFailing = number;
    this.conclude = conclude;
    this.releaseAfter(number);
  }

  /**
   * @param {Worker} worker
   * @param {Failure} failure
   * @param {number} schedules
   * @returns {Promise<AttackResult>}
   */
  async failureResult(worker, failure, schedules) {
    const { run, warnings, twoLeaders } = await worker.call("review", failure);
    return {
      verdict: "broken",
      seed: this.seed,
      schedules,
      failure: twoLeaders ? { ...failure, twoLeaders } : failure,
      run,
      warnings: [...this.warnings, ...warnings],
    };
  }

  /**
   * Ends the workers whose batch comes after the given one.
   * @param {number} last
   */
  releaseAfter(last) {
    for (const [worker, { number }] of this.workers) {
      if (number <= last) continue;
      this.workers.delete(worker);
      worker.close();
    }
  }

  release() {
    this.releaseAfter(-1);
  }
}
