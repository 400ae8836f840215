// The object that a program's worker serves, in browsers and in Node. It joins the interpreter to the engine,
// and then either holds runs for the page or plays the batches of an attack.
//
// The engine holds one program at a time, so each run remembers its own, and that program is loaded again
// before the run is used. This is why a failed `open` leaves the previous run working.

import { RunTable } from "../../engine/run-table.js";
import { checkActivity } from "./activity.js";
import { replayFailure, reviewFailure } from "./failure.js";
import { Heartbeat } from "./heartbeat.js";
import { openInterpreter } from "./interpreter.js";
import { ProgramError } from "./mistake.js";
import { OutputReader } from "./output.js";
import { openSandbox } from "./quickjs.js";
import { STAGES } from "./stages.js";

/** @import { RunConstructor } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { BatchView, Failure, Inspection, Interpreter, Program, ProgramEngine, ProgramRun } from "./types" */

/** @typedef {Program & { interpreter: Interpreter }} LoadedProgram */

export class ProgramSession extends RunTable {
  /**
   * @param {() => Promise<ProgramEngine>} loadEngine
   * @param {import("./heartbeat.js").Report} report
   */
  constructor(loadEngine, report) {
    super(undefined);
    this.loadEngine = loadEngine;
    this.heartbeat = new Heartbeat(report);
    /**
     * Set when the first program is loaded.
     * @type {ProgramEngine}
     */
    this.engine = /** @type {*} */ (null);
    /**
     * The program that the engine holds.
     * @type {LoadedProgram | null}
     */
    this.current = null;
    /**
     * Each run's program.
     * @type {Map<number, LoadedProgram>}
     */
    this.programs = new Map();
    /**
     * The programs whose interpreters are open.
     * @type {Set<LoadedProgram>}
     */
    this.opened = new Set();
    /**
     * The readers of the runs whose console output has been requested.
     * @type {Map<number, OutputReader>}
     */
    this.readers = new Map();
  }

  /**
   * Executes a run's calls.
   * @param {number} number
   * @param {Call[]} calls
   * @returns {Promise<any>}
   */
  call(number, calls) {
    return orMistake(() => super.call(number, calls));
  }

  /**
   * @param {number} number
   * @param {Call} call
   * @returns {Promise<unknown>}
   */
  async loadAndDo(number, call) {
    const [method, args = []] = call;
    if (method === "withProgram") {
      const [program, opening] = /** @type {[Program, Call]} */ (args);
      await this.use(program);
      const result = await super.loadAndDo(number, opening);
      this.programs.set(number, /** @type {LoadedProgram} */ (this.current));
      return result;
    }

    if (method === "free") {
      this.programs.delete(number);
      return this.do(number, call);
    }

    const program = this.programs.get(number);
    if (!program) throw new Error("No program is open.");
    this.activate(program);

    if (method === "inspect") return this.inspect();
    if (method === "output") return this.readerOf(number, program).read(Number(args[0]));
    if (method !== "notes") return super.loadAndDo(number, call);
    return this.notes(/** @type {ProgramRun} */ (this.runs.get(number)));
  }

  /**
   * @param {number} number
   * @param {import("../../engine/types").Run | null} run
   */
  put(number, run) {
    this.readers.delete(number);
    return super.put(number, run);
  }

  /**
   * @param {number} number
   * @param {LoadedProgram} program
   */
  readerOf(number, program) {
    const run = /** @type {ProgramRun} */ (this.runs.get(number));
    const reader = this.readers.get(number) ?? new OutputReader(run, program);
    this.readers.set(number, reader);
    return reader;
  }

  /**
   * Loads a program for the methods below, and returns the number of schedules in a full batch.
   * @param {Program} program
   */
  prepare(program) {
    return orMistake(async () => {
      await this.use(program);
      return this.engine.Program.batchSize();
    });
  }

  /**
   * Returns what is known about the current program.
   * @returns {Inspection}
   */
  inspect() {
    const { interpreter, stage } = /** @type {LoadedProgram} */ (this.current);
    const { problems, missing, layout, ...names } = interpreter.variables();
    const { hasClients, hasLiar } = STAGES.find(({ key }) => key === stage) ?? {};

    // A stage without clients checks nothing but the roles and terms, and one with a liar has no hints.
    const unrecognised = hasLiar ? [] : [...problems, ...(hasClients ? missing : [])];
    return {
      ...names,
      handled: [...interpreter.kinds, ...interpreter.timers],
      warnings: [...interpreter.duplicates, ...unrecognised],
      obstacle: (!hasClients && problems[0]) || null,
    };
  }

  /**
   * Returns a mistake if the current program could pass its stage just by doing next to nothing.
   * @param {number} servers the cluster size, or 0 for the stage's smallest
   */
  checkActivity(servers) {
    const { stage } = /** @type {LoadedProgram} */ (this.current);
    return checkActivity(this.engine, stage, servers);
  }

  /**
   * Plays a batch of an attack to its end.
   * @param {Parameters<ProgramEngine["Attack"]["batch"]>} args
   * @returns {BatchView}
   */
  batch(...args) {
    const { heartbeat } = this;
    const batch = this.engine.Attack.batch(...args);
    while (batch.advance()) {
      const before = heartbeat.view?.phase;
      heartbeat.view = batch.view();
      // Report a failure at once, so that the workers with later batches can be released.
      if (heartbeat.view.phase === before) heartbeat.beat();
      else heartbeat.send();
    }

    heartbeat.view = null;
    const view = batch.view();
    batch.free();
    return view;
  }

  /**
   * Replays the scenario of an earlier failure. Returns null if it no longer breaks the program.
   * @param {string} text
   */
  replay(text) {
    const { stage } = /** @type {LoadedProgram} */ (this.current);
    return replayFailure(this.engine, stage, text, (run) => this.notes(run));
  }

  /** @param {Failure} failure */
  review(failure) {
    return reviewFailure(this.engine, failure, (run) => this.notes(run));
  }

  /** @param {string} text a scenario */
  verify(text) {
    return this.engine.Program.verify(text);
  }

  /** @param {ProgramRun} run */
  notes(run) {
    const { interpreter } = /** @type {LoadedProgram} */ (this.current);
    return run.calls().map((request) => {
      this.heartbeat.beat();
      return interpreter.explain(request);
    });
  }

  /**
   * Makes a program the current one, opening an interpreter for it if necessary.
   * @param {Program} program
   */
  async use({ source, stage }) {
    let program = [...this.opened].find((one) => one.source === source && one.stage === stage);
    if (!program) {
      program = { source, stage, interpreter: await this.interpret(source) };
      this.opened.add(program);
    }

    this.engine ??= await this.heartbeat.unwatched(this.loadEngine);
    this.maker = /** @type {RunConstructor} */ (/** @type {unknown} */ (this.engine.Run));
    this.activate(program);
  }

  /**
   * Opens an interpreter. Its sandbox is created first, so that the watchdog only times the program.
   * @param {string} source
   */
  async interpret(source) {
    const sandbox = await this.heartbeat.unwatched(openSandbox);
    try {
      return await openInterpreter(source, sandbox);
    } catch (error) {
      sandbox.close();
      throw error;
    }
  }

  /**
   * Loads a program into the engine, and closes the interpreters that no run needs any more.
   * @param {LoadedProgram} program
   */
  activate(program) {
    const { interpreter, stage } = program;
    if (program !== this.current) {
      this.current = null; // in case the engine rejects this program
      const step = (/** @type {string} */ request) => {
        this.heartbeat.beat();
        return interpreter.step(request);
      };
      this.engine.Program.load(
        interpreter.kinds,
        interpreter.timers,
        stage,
        step,
        interpreter.variables().layout,
      );
      this.current = program;
    }

    const needed = [program, ...this.programs.values()];
    for (const other of this.opened) {
      if (needed.includes(other)) continue;
      other.interpreter.close();
      this.opened.delete(other);
    }
  }
}

/**
 * Returns a `ProgramError` as a value, because only the message of a thrown error leaves the worker.
 * `WatchedWorker` throws it again on the other side.
 * @template T
 * @param {() => Promise<T>} work
 */
async function orMistake(work) {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    const { line, column, message } = error;
    return { mistake: { line, column, message } };
  }
}
