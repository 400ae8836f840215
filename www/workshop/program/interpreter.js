// Runs a user's program as a pure function from a server's state and one event to its next state and effects.
// The engine caches and replays these steps, so a response must only ever depend on its request.
//
// compile.js checks the source and instrument.js prepares it. The code in inside/ then runs it in the sandbox
// of quickjs.js, and values.js converts its state to and from text.

import { withAdvice } from "./advice.js";
import { UNSUPPORTED } from "./binary.js";
import { compile } from "./compile.js";
import { Boot } from "./inside/boot.js";
import { Effects } from "./inside/effects.js";
import { Failures } from "./inside/failures.js";
import { Packer } from "./inside/packer.js";
import { Runtime } from "./inside/runtime.js";
import { Store } from "./inside/store.js";
import { Tracer } from "./inside/tracer.js";
import { instrument, outline } from "./instrument.js";
import { LIMITS } from "./limits.js";
import { ProgramError } from "./mistake.js";
import { writeNotes } from "./notes.js";
import { probe } from "./probe.js";
import { Abort, openSandbox, PROGRAM_FILE } from "./quickjs.js";
import {
  decodeRequest,
  encodeMessage,
  encodeState,
  isPlainText,
  TAG,
  TOO_LARGE,
  ValueError,
} from "./values.js";
import { findVariables } from "./variables.js";

/** @import { Failure, Setup } from "./inside/runtime.js" */
/** @import { Snapshot } from "./notes.js" */
/** @import { Entry, HostFunction, Realm } from "./quickjs.js" */
/** @import { Syntax } from "./syntax.js" */
/** @import { Interpreter, Variables } from "./types" */

const ABORTS = {
  time: "This event takes too long. Is there an endless loop or a very slow regular expression?",
  memory: `This event needs more than ${LIMITS.memoryMb} MB of memory. Does something grow without limit?`,
  stack: "The program or its data is nested too deeply.",
  syntax: "The interpreter doesn't support this syntax.",
};

/**
 * Loads a program. Rejects with a `ProgramError` if it has a mistake or can't start.
 * @param {string} source
 * @param {Realm} [realm] The sandbox to run it in. By default, this opens one.
 * @returns {Promise<Interpreter>}
 */
export async function openInterpreter(source, realm) {
  const syntax = compile(source);
  const program = new LoadedProgram(syntax, realm ?? (await openSandbox()));

  try {
    const { names, size, duplicates } = program.load();
    const step = (/** @type {string} */ request) => program.step(request);
    /** @type {Variables | undefined} */
    let variables;
    return {
      kinds: names.on,
      timers: names.onTimer,
      duplicates,
      variables: () => (variables ??= findVariables(probe(step, size), syntax, program.outline)),
      step,
      explain: (request) => program.explain(request),
      close: () => program.close(),
    };
  } catch (error) {
    program.close();
    throw error;
  }
}

/**
 * Returns the code that creates the runtime inside the sandbox.
 * @param {Setup} setup
 */
function runtimeCode(setup) {
  const parts = Object.entries({ Boot, Effects, Failures, Packer, Store, Tracer });
  return `(loader, builtIns, encodeMessage, saveState) => {
    const parts = { ${parts.map(([name, part]) => `${name}: ${part}`)} };
    const host = { encodeMessage, saveState };
    const setup = JSON.parse(${JSON.stringify(JSON.stringify(setup))});
    const runtime = new (${Runtime})(parts, setup, loader, builtIns, host);
    return (input) => runtime.handle(input);
  }`;
}

class LoadedProgram {
  /** @type {Runtime["names"]} */
  #names = { on: [], onTimer: [] };
  /**
   * The ordinary and the traced copy of the program, once they are needed.
   * @type {Map<boolean, Entry>}
   */
  #entries = new Map();
  /**
   * The states that the current event has reported. The last one is its result.
   * @type {Snapshot[]}
   */
  #snapshots = [];
  /**
   * The text of the state that each server's variables still hold, by the first line of its requests. Most
   * requests continue from there, and their state then doesn't have to be restored.
   * @type {Map<string, string>}
   */
  #resident = new Map();
  /** Whether the last snapshot is ordinary data, which its text represents exactly. */
  #isOrdinary = false;
  #isClosed = false;

  /**
   * @param {Syntax} syntax
   * @param {Realm} realm
   */
  constructor(syntax, realm) {
    this.syntax = syntax;
    this.outline = outline(syntax);
    this.realm = realm;
  }

  /**
   * Finds the program's handlers, and checks that a server can start.
   * @returns {{ names: Runtime["names"], size: number, duplicates: Interpreter["duplicates"] }}
   */
  load() {
    const collected = this.#run(false, "collect");
    let failure = "size" in collected ? collected.failure : collected;
    if (failure) failure = withAdvice(failure, this.syntax);
    else {
      this.#names = collected.names;
      const started = this.#handle(`["n1",${collected.size}]\n\n\n["start"]`);
      if (typeof started === "string") return collected;
      failure = started;
    }

    throw new ProgramError({
      line: failure.line,
      message: failure.isOutOfMemory ? ABORTS.memory : failure.message,
    });
  }

  /** @param {string} request */
  step(request) {
    const result = this.#handle(request);
    if (typeof result === "string") return result;

    const [, memory, disk] = request.split("\n");
    const { line, message, isFatal } = result;
    return `${memory}\n${disk}\nerror ${JSON.stringify({ line, message, isFatal })}`;
  }

  /** @param {string} request */
  explain(request) {
    const result = this.#handle(request);
    const error =
      typeof result === "string" ? null : { line: result.line, column: 0, message: result.message };

    this.#snapshots = [];
    const traced = isDead(request) ? {} : this.#run(true, decodeRequest(request));
    const snapshots = this.#snapshots;
    if (typeof result !== "string" && result.isFatal) this.#reset();

    const program = { kinds: this.#names.on, timers: this.#names.onTimer, diskName: this.outline.diskName };
    const notes = writeNotes(request, program, {
      lines: [],
      output: [],
      warnings: [],
      ...traced,
      snapshots,
      error,
    });
    return typeof result === "string" ? { ...notes, error: failedAssertionIn(result) } : notes;
  }

  close() {
    if (!this.#isClosed) this.realm.close();
    this.#isClosed = true;
  }

  /**
   * Returns the response to a request, or the failure.
   * @param {string} request
   * @returns {string | Failure}
   */
  #handle(request) {
    if (isDead(request)) return `\n${request.split("\n")[2]}`;

    const server = request.slice(0, request.indexOf("\n"));
    let result = this.#continue(server, request) ?? this.#run(false, decodeRequest(request));
    // Earlier events may have left garbage behind, so only a failure in a fresh sandbox counts.
    if (result.isOutOfMemory) result = this.#run(false, decodeRequest(request));

    this.#resident.delete(server);
    if (typeof result === "string") {
      const { state } = this.#snapshots[this.#snapshots.length - 1];
      if (this.#isOrdinary && !isStart(request)) this.#resident.set(server, state);
      return state + result;
    }

    const failure = withAdvice(result, this.syntax);
    const message = failure.isOutOfMemory ? ABORTS.memory : failure.message;
    // The engine's JSON parser rejects half of a surrogate pair.
    return { ...failure, message: message.replace(/\p{Surrogate}/gu, "\uFFFD") };
  }

  /**
   * Runs a request on the state that is already in the sandbox. Returns null if that isn't possible.
   * @param {string} server
   * @param {string} request
   */
  #continue(server, request) {
    const end = request.lastIndexOf("\n");
    const event = request.slice(end + 1);
    const isResident = this.#resident.get(server) === request.slice(server.length + 1, end);
    return isResident && isPlainText(event) ? this.#run(false, [server, JSON.parse(event)]) : null;
  }

  /**
   * Calls the runtime. If that exhausts the sandbox, this resets it and returns a `Failure`.
   * @param {boolean} isTraced
   * @param {unknown} input
   */
  #run(isTraced, input) {
    if (this.#isClosed) throw new Error("the interpreter is closed");
    this.#snapshots = [];

    try {
      const result = (this.#entries.get(isTraced) ?? this.#link(isTraced))(input);
      if (result?.isOutOfMemory) this.#reset();
      return result;
    } catch (error) {
      if (!(error instanceof Abort)) throw error;
      this.#reset();
      const line = Number(error.message.split(`${PROGRAM_FILE}:`)[1]?.match(/^\d+/)?.[0] ?? 0);
      return { line, message: ABORTS[error.reason], isFatal: true, isOutOfMemory: error.reason === "memory" };
    }
  }

  /** @param {boolean} isTraced */
  #link(isTraced) {
    const setup = { limits: LIMITS, outline: this.outline, tag: TAG, file: PROGRAM_FILE, isTraced };
    const entry = this.realm.link(runtimeCode(setup), instrument(this.syntax, isTraced), [
      (items) => this.#encodeMessage(items),
      (items) => this.#saveState(items),
    ]);

    entry({ names: this.#names });
    this.#entries.set(isTraced, entry);
    return entry;
  }

  #reset() {
    this.realm.reset();
    this.#entries.clear();
    this.#resident.clear();
  }

  /** @type {HostFunction} */
  #encodeMessage(items) {
    if (typeof items === "string") return items;
    try {
      return items !== UNSUPPORTED && encodeMessage(items[0]);
    } catch (error) {
      if (!(error instanceof ValueError)) throw error;
      return { line: 0, message: `The message ${error.message}.` };
    }
  }

  /** @type {HostFunction} */
  #saveState(items) {
    if (items === UNSUPPORTED) return false;

    try {
      const snapshot = snapshotOf(items);
      if (snapshot.state !== this.#snapshots.at(-1)?.state) this.#snapshots.push(snapshot);
      this.#isOrdinary = typeof items === "string";
      return snapshot.state.length;
    } catch (error) {
      if (!(error instanceof ValueError)) throw error;

      const name = error.path[0] === "disk" ? this.outline.diskName : String(error.path[1] ?? "");
      const line = Object.hasOwn(this.outline.lines, name) ? this.outline.lines[name] : 0;
      const suspect = line > 0 ? ` Does \`${name}\` grow without limit?` : "";
      const isLarge = error.message === TOO_LARGE;
      const message = isLarge
        ? `The server's state ${TOO_LARGE}.${suspect}`
        : `\`${name}\` ${error.message}.`;
      return { line, message };
    }
  }
}

/**
 * @param {string | any[]} items The line that just ran, the memory and the disk, as a host function gets them.
 * @returns {Snapshot}
 */
function snapshotOf(items) {
  if (typeof items !== "string") {
    const [line, memory, disk] = items;
    return { line, state: encodeState(memory, disk) };
  }

  const state = items.slice(items.indexOf("\n") + 1, items.endsWith("\nnull") ? -"null".length : undefined);
  return { line: Number.parseInt(items, 10), state };
}

/** @param {string} response */
function failedAssertionIn(response) {
  const [, line, message] = /\nassert (\d+) ([^\n]*)$/.exec(response) ?? [];
  return message ? { line: Number(line), column: 0, message: JSON.parse(message) } : null;
}

/** @param {string} request */
const isStart = (request) => request.endsWith('\n["start"]');

/**
 * Whether a request is for a server that failed to start. Such a server ignores events until it restarts.
 * @param {string} request
 */
function isDead(request) {
  return request[request.indexOf("\n") + 1] === "\n" && !isStart(request);
}
