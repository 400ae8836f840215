// Runs a program's events inside the sandbox. For each event, it restores the server's variables, calls the
// handler, and passes the new state and the effects to the host.

/** @import { Outline } from "../instrument.js" */
/** @import { Limits } from "../limits.js" */
/** @import { Mistake } from "../types" */
/** @import { Input } from "../values.js" */
/** @import { Boot, Variables } from "./boot.js" */
/** @import { BuiltIns } from "./harden.js" */
/** @import { Tracer } from "./tracer.js" */

/**
 * The instrumented program. `begin` refills its fuel, and `boot` runs its top level.
 * @typedef {(hooks: ReturnType<Runtime["hooks"]>) => {
 *   begin(isBooting: boolean): void,
 *   boot(api: object, declare: (fixed: [string, () => unknown][]) => void): Variables,
 * }} Loader
 */

/**
 * A host function returns false if its argument has to be packed first.
 * @typedef {object} Host
 * @property {(message: [unknown]) => string | false | Problem} encodeMessage Returns the message's text.
 * @property {(state: unknown[]) => number | false | Problem} saveState Takes the line that just ran, the
 *   memory and the disk, and returns the length of the state's text.
 */

/** @typedef {{ line: number, message: string }} Problem */

/**
 * `caller` is the line that called the failing function, unless that is a handler.
 * @typedef {Problem & { isFatal: boolean, isOutOfMemory?: boolean, caller?: number }} Failure
 */

/**
 * @typedef {object} Setup
 * @property {Limits} limits
 * @property {Outline} outline
 * @property {string} tag
 * @property {string} file The program's name in stack traces.
 * @property {boolean} isTraced
 */

/**
 * The other classes in this folder.
 * @typedef {object} Parts
 * @property {typeof Boot} Boot
 * @property {typeof import("./effects.js").Effects} Effects
 * @property {typeof import("./failures.js").Failures} Failures
 * @property {typeof import("./packer.js").Packer} Packer
 * @property {typeof import("./store.js").Store} Store
 * @property {typeof Tracer} Tracer
 */

export class Runtime {
  /**
   * @param {Parts} parts
   * @param {Setup} setup
   * @param {Loader} loader
   * @param {BuiltIns} builtIns
   * @param {Host} host
   */
  constructor(parts, { limits, outline, tag, file, isTraced }, loader, builtIns, host) {
    this.parts = parts;
    this.limits = limits;
    this.outline = outline;
    this.isTraced = isTraced;
    this.builtIns = builtIns;
    this.host = host;
    this.store = new parts.Store(limits);
    this.effects = new parts.Effects(this, limits);
    this.packer = new parts.Packer(this, tag);
    this.failures = new parts.Failures(limits, file);
    /** @type {Tracer | null} */
    this.tracer = null;
    /**
     * The message kinds and timers that have a handler on any server.
     * @type {{ on: string[], onTimer: string[] }}
     */
    this.names = { on: [], onTimer: [] };
    /**
     * The warning for each event that has two handlers on some server.
     * @type {Map<string, Mistake>}
     */
    this.duplicates = new Map();
    /** @type {Map<string, Boot>} */
    this.boots = new Map();
    this.boot = new parts.Boot(this, "n1", 1);
    /**
     * The input of the start event that is running, whose disk `persistent` returns.
     * @type {Input | null}
     */
    this.starting = null;
    this.isCollecting = false;
    this.isBooting = false;
    /** Whether the state may contain values that have to be packed. */
    this.needsPacking = false;
    /** Whether the state is likely to contain a Set or a Map. */
    this.hasCollections = false;
    /**
     * The arrays whose properties this event has assigned.
     * @type {unknown[][]}
     */
    this.touched = [];
    this.api = this.createApi();
    this.program = loader(this.hooks());
  }

  /** Returns the functions that the instrumented program calls. */
  hooks() {
    const { isArray } = Array;
    return {
      stop: (/** @type {number} */ line) => this.failures.outOfFuel(line),
      thrown: (/** @type {number} */ line, /** @type {unknown} */ value) => this.failures.thrown(line, value),
      caught: (/** @type {unknown} */ error) => this.failures.caught(error),
      /** @type {Boot["watch"]} */
      watch: (name, line, get) => this.boot.watch(name, line, get),
      keep: (/** @type {number} */ line, /** @type {unknown} */ value) => {
        if (this.isBooting) this.boot.watch("class", line, () => value);
        return value;
      },
      touch: (/** @type {unknown} */ object) => {
        if (!isArray(object) || this.needsPacking || this.touched.includes(object)) return object;
        // Packing finds the same problems, so use it instead of checking a long list.
        this.needsPacking = this.touched.push(object) > 20;
        return object;
      },
      at: (/** @type {number} */ line) => this.tracer?.moveTo(line),
      enter: () => this.tracer?.line,
      /** @type {Tracer["checkFields"]} */
      fields: (object, line, names) => (this.tracer ? this.tracer.checkFields(object, line, names) : object),
      /** @type {Tracer["checkParameter"]} */
      parameter: (caller, line, names) => this.tracer?.checkParameter(caller, line, names),
    };
  }

  /** Returns the API functions, which all servers share. */
  createApi() {
    const { effects } = this;
    const log = Object.freeze((/** @type {unknown[]} */ ...values) => void this.tracer?.log(values));
    /** @type {Record<string, (a: any, b: any, c: any) => unknown>} */
    const functions = {
      persistent: (initial) => this.persistent(initial),
      on: (kind, handler) => this.register("on", kind, handler),
      onTimer: (name, handler) => this.register("onTimer", name, handler),
      onRequest: (handler) => this.register("onRequest", "", handler),
      send: (to, kind, message) => effects.send(to, kind, message),
      broadcast: (kind, message) => effects.broadcast(kind, message),
      setTimer: (name, min, max) => effects.setTimer(name, min, max),
      cancelTimer: (name) => effects.cancelTimer(name),
      apply: (index, command) => effects.apply(index, command),
      read: (command) => effects.read(command),
      reply: (command, result) => effects.reply(command, result),
      redirect: (command, server) => effects.redirect(command, server),
    };
    Object.values(functions).forEach(Object.freeze);

    const assert = Object.freeze((/** @type {unknown} */ holds, /** @type {unknown[]} */ ...values) => {
      if (holds) return;
      log("Assertion failed", ...values);
      effects.failAssertion(values);
    });
    const levels = ["log", "info", "warn", "error", "debug", "trace", "dir", "table"].map((name) => [
      name,
      log,
    ]);
    return { ...functions, console: Object.freeze({ ...Object.fromEntries(levels), assert }) };
  }

  /** @param {unknown} initial */
  persistent(initial) {
    if (!this.isBooting || this.boot.disk) {
      throw new Error(
        "Call persistent({ … }) once, at the top level, with everything that must survive a crash.",
      );
    }
    if (typeof initial !== "object" || initial === null) {
      throw new Error("persistent needs an object, as in `const disk = persistent({ term: 0 })`.");
    }

    if (this.starting?.links) this.packer.unpack(this.starting, this.starting.links, new Map());
    this.boot.disk = this.starting?.disk ?? initial;
    return this.boot.disk;
  }

  /**
   * @param {"on" | "onTimer" | "onRequest"} registrar
   * @param {any} name
   * @param {unknown} handler
   */
  register(registrar, name, handler) {
    if (!this.isBooting) throw new Error(`Call ${registrar}(…) at the top level, not inside a handler.`);
    if (typeof handler !== "function") {
      throw new Error(`${registrar}(…) needs a handler function, but got ${this.effects.show(handler)}.`);
    }

    const index = registrar === "onRequest" ? 0 : this.indexOf(registrar, name);
    this.boot.handlers[registrar][index] = handler;
    if (this.isCollecting)
      this.noteRegistration(registrar === "onRequest" ? registrar : `${registrar}("${name}")`);
  }

  /**
   * Remembers where a handler is registered, and warns if it replaces another.
   * @param {string} call such as `on("Vote")`
   */
  noteRegistration(call) {
    const lines = this.failures.linesOf(new Error());
    const earlier = this.boot.registrations.get(call);
    this.boot.registrations.set(call, lines);
    if (!earlier || this.duplicates.has(call)) return;

    // If a helper registers both, its callers tell them apart.
    const depth = Math.max(
      0,
      lines.findIndex((line, n) => line !== earlier[n]),
    );
    const line = lines[depth] ?? 0;
    const message =
      `The second \`${call}\`, on line ${line}, replaces the one on line ${earlier[depth] ?? 0}, ` +
      "which never runs. Merge them or delete one.";
    this.duplicates.set(call, { line, column: 0, message });
  }

  /**
   * Returns the index of a message kind or a timer, adding it if it is new. Scenarios refer to these names,
   * so they must be words in the scenario language, which ignores the case of message kinds.
   * @param {"on" | "onTimer"} registrar
   * @param {any} name
   */
  indexOf(registrar, name) {
    const names = this.names[registrar];
    if (names.includes(name)) return names.indexOf(name);

    const { nameLength } = this.limits;
    const refuse = (/** @type {string} */ reason) =>
      this.failures.stop(new Error(`Can't use the name ${this.effects.show(name)}: ${reason}.`));
    if (typeof name !== "string" || name.length > nameLength || !/^[A-Za-z](-?\w)*$/.test(name)) {
      refuse(`it must start with a letter, and have at most ${nameLength} letters, digits, \`_\` and \`-\``);
    }
    if (!this.isCollecting) refuse("a server must register the same handlers every time it starts");

    if (registrar === "on") {
      if (/^(Client(Request|Reply)|[nc]\d+|leader|follower|last-crashed|for)$/i.test(name)) {
        if (/^Client/i.test(name)) refuse("it's reserved. Use onRequest and reply to talk to clients");
        if (name === name.toLowerCase()) refuse("it has another meaning in scenarios");
      }
      const twin = names.find((other) => other.toLowerCase() === name.toLowerCase());
      if (twin) refuse(`it only differs from "${twin}" in case`);
    }
    if (names.length === this.limits.names) {
      refuse(
        `a program can have at most ${this.limits.names} ${registrar === "on" ? "message kinds" : "timers"}`,
      );
    }

    return names.push(name) - 1;
  }

  /**
   * Runs the top level, which makes `this.boot` a new boot.
   * @param {string} me
   * @param {number} size
   * @param {Input | null} starting
   */
  runTop(me, size, starting) {
    const boot = new this.parts.Boot(this, me, size);
    const { servers, others } = boot;

    this.boot = boot;
    this.starting = starting;
    this.packer.waiting = [];
    this.begin(true, {}, 0);

    boot.variables = this.program.boot(
      { ...this.api, me, servers, others, majority: (size >> 1) + 1 },
      (fixed) => {
        boot.fixed = new Map(fixed);
      },
    );
    this.isBooting = false;

    for (const [instance, name] of this.packer.waiting.splice(0)) this.packer.instantiate(instance, name);
    this.failures.check();
  }

  /**
   * @param {boolean} isBooting
   * @param {Record<string, string>} values
   * @param {number} applied
   */
  begin(isBooting, values, applied) {
    this.isBooting = isBooting;
    this.store.values = values;
    this.store.applied = applied;
    this.needsPacking = this.outline.hasPrototypes;
    this.hasCollections = false;
    if (this.touched.length > 0) this.touched = [];
    this.failures.last = null;
    this.effects.clear();
    this.program.begin(isBooting);
  }

  /**
   * Collects the names of the handlers on every server of every cluster size. A program may refuse some sizes
   * by throwing, so this also returns the first size that works, or else the first failure.
   */
  collect() {
    let size = 0;
    let failure = /** @type {Failure | null} */ (null);
    this.isCollecting = true;

    for (let turn = 0; turn < this.limits.servers; turn++) {
      // Three servers are tried first, and one or two last.
      const count = ((turn + 2) % this.limits.servers) + 1;
      try {
        for (let server = 1; server <= count; server++) this.runTop(`n${server}`, count, null);
        size ||= count;
      } catch (error) {
        const described = this.failures.describe(error);
        if (described.isFatal) return { size: 0, failure: described };
        failure ??= described;
      }
    }

    this.isCollecting = false;
    return {
      size,
      failure: size ? null : failure,
      names: this.names,
      duplicates: [...this.duplicates.values()],
    };
  }

  /**
   * The sandbox's entry point. Returns the effects of an event, or its failure. A traced runtime returns the
   * trace instead.
   * @param {any} request An `Input` or a setup call. It can also be `[key, event]`, to continue from the state
   *   that the server's last event left behind. The result is null if that isn't possible.
   */
  handle(request) {
    if (request === "collect") return this.collect();
    if (request.names) {
      this.names = request.names;
      return true;
    }

    const isResumed = Array.isArray(request);
    const key = isResumed ? request[0] : JSON.stringify([request.me, request.size]);
    const event = isResumed ? request[1] : request.event;
    if (isResumed && !this.resume(key)) return null;

    const tracer = this.isTraced ? new this.parts.Tracer(this) : null;
    let result;
    try {
      this.tracer = null;
      if (event[0] === "start") {
        this.start(request, key, tracer);
      } else {
        if (!isResumed) this.restore(request, key);
        this.dispatch(event, tracer);
      }
      result = this.finish();
    } catch (error) {
      // The event may have changed a captured variable.
      this.boots.delete(key);
      result = this.failures.describe(error, !this.isBooting);
    }

    return tracer ? tracer.finish() : result;
  }

  /**
   * Prepares to continue from a server's last event. Returns false if its state has to be restored instead.
   * @param {string} key
   */
  resume(key) {
    const boot = this.boots.get(key);
    if (!boot?.lastEvent) return false;
    const { values, applied, needsPacking, hasCollections } = boot.lastEvent;

    this.boot = boot;
    this.begin(false, values, applied);
    this.needsPacking = needsPacking;
    this.hasCollections = hasCollections;
    return true;
  }

  /** Saves the state after an event, and returns the event's effects. */
  finish() {
    const { boot, store } = this;
    this.failures.check();
    boot.checkCaptured();
    this.saveState(this.tracer?.line ?? 0);

    if (this.outline.isResumable && boot.isResumable) {
      const { needsPacking, hasCollections } = this;
      boot.lastEvent = { values: store.values, applied: store.applied, needsPacking, hasCollections };
    }
    return this.effects.text + this.effects.assertion;
  }

  /**
   * Makes `this.boot` the boot that handles a server's events. It ran on an empty disk, and without effects.
   * @param {Input} input
   * @param {string} key
   */
  reuseBoot({ me, size }, key) {
    const cached = this.boots.get(key);
    if (cached && (cached.anchors.size === 0 || cached.clearAnchors())) {
      this.boot = cached;
      return;
    }

    this.runTop(me, size, null);
    this.boot.seal();
    this.boot.clearAnchors();
    this.boots.set(key, this.boot);
  }

  /**
   * @param {Input} input
   * @param {string} key
   * @param {Tracer | null} tracer
   */
  start(input, key, tracer) {
    if (tracer && input.disk) this.reuseBoot(input, key);
    const usual = tracer && input.disk ? this.boot.captured : [];

    this.tracer = tracer;
    this.runTop(input.me, input.size, input);
    this.boot.seal();
    this.needsPacking = true;

    for (const { id, name, line, value } of this.boot.captured) {
      if (Object(value) === value || usual.every((other) => other.id !== id || other.value === value))
        continue;
      tracer?.warn(
        line,
        `\`${name}\` depends on the disk, so handlers only see its value if it's at the top level.`,
      );
    }
  }

  /**
   * @param {Input} input
   * @param {string} key
   */
  restore(input, key) {
    this.reuseBoot(input, key);
    const { boot } = this;
    const { memory, links } = input;
    this.begin(false, memory.$store, memory.$applied);

    if (links) this.packer.unpack(input, links, boot.anchors);
    boot.disk = input.disk;
    boot.variables.load(memory, input.disk);
  }

  /**
   * Calls the handler for an event, or warns that there isn't one.
   * @param {any[]} event `["message", kind, from, message]`, `["timer", timer]` or a request with its command
   * @param {Tracer | null} tracer
   */
  dispatch(event, tracer) {
    this.tracer = tracer;
    const type = event[0];
    const { on, onTimer, onRequest } = this.boot.handlers;

    if (type === "message") {
      const kind = event[1];
      const from = event[2];
      const message = event[3];
      tracer?.receive(this.names.on[kind], message);
      const handler = on[kind];
      if (handler) return handler(message, from);
    } else if (type === "timer") {
      const timer = event[1];
      const handler = onTimer[timer];
      if (handler) return handler();
    } else {
      const command = event[1];
      const handler = onRequest[0];
      if (handler) return handler(command);
    }

    tracer?.warn(0, `${this.boot.me} ignores this ${type}, because it has no handler for it.`);
  }

  /**
   * Returns the keys of an array, a Set or a Map that aren't array indexes.
   * @param {object} collection
   */
  namedKeys(collection) {
    const keys = Object.keys(collection);
    if (!Array.isArray(collection)) return keys;

    // Indexes come first.
    let first = keys.length;
    while (first > 0 && String(Number(keys[first - 1]) >>> 0) !== keys[first - 1]) first--;
    return keys.slice(first);
  }

  /** Whether the host would lose information, or take too long, if values weren't packed first. */
  mustPack() {
    for (let i = 0; i < this.touched.length && !this.needsPacking; i++) {
      const array = this.touched[i];
      this.needsPacking = array.length > this.limits.text || this.namedKeys(array).length > 0;
    }
    return this.needsPacking;
  }

  /** @param {unknown} message */
  encodeMessage(message) {
    const text =
      (!this.mustPack() && this.host.encodeMessage([message])) ||
      this.host.encodeMessage([this.packer.packValue("message", message)]);
    if (typeof text === "string") return text;
    throw new Error(text ? text.message : "The message is too large.");
  }

  /**
   * Passes the state to the host, and returns its length.
   * @param {number} line The line that just ran.
   */
  saveState(line) {
    const { variables, disk, anchors } = this.boot;
    const memory = variables.save(this.store.values, this.store.applied);
    if (anchors.size > 0) memory.$anchors = Object.fromEntries(anchors);

    const { host, packer } = this;
    /** @type {ReturnType<Host["saveState"]>} */
    let result = false;
    if (!this.mustPack()) {
      result = host.saveState([line, this.hasCollections ? packer.packCollections(memory) : memory, disk]);
      this.hasCollections ||= !result;
    }
    result ||= host.saveState([line, ...packer.packState(memory, disk)]);

    if (typeof result === "number") return result;
    throw result ? this.errorAt(result.line, result.message) : this.tooLarge(memory, disk);
  }

  /**
   * Returns the error for a state that is too large even to leave the sandbox.
   * @param {Record<string, unknown>} memory
   * @param {object | null} disk
   */
  tooLarge(memory, disk) {
    const [packedMemory, packedDisk] = this.packer.packState(memory, disk);
    const variables = Object.entries({ [this.outline.diskName]: packedDisk, ...packedMemory });
    const [name = ""] =
      variables.find(([, value]) => typeof this.host.encodeMessage([value]) !== "string") ?? [];

    const line = this.lineOf(name);
    return this.errorAt(
      line,
      `The server's state is too large.${line > 0 ? ` Does \`${name}\` grow without limit?` : ""}`,
    );
  }

  /**
   * Returns the name of the top-level class with this prototype, if there is one.
   * @param {object} prototype
   */
  className(prototype) {
    if (!this.isBooting) return this.boot.classNames.get(prototype);
    for (const [name, get] of this.boot.fixed) {
      try {
        if (get()?.prototype === prototype) return name;
      } catch {
        // The declaration hasn't run yet.
      }
    }
    return undefined;
  }

  /**
   * Returns the line that declares a top-level variable, or 0.
   * @param {string} name
   */
  lineOf(name) {
    return Object.hasOwn(this.outline.lines, name) ? this.outline.lines[name] : 0;
  }

  /**
   * Returns an error to throw. It points at `line` unless the program is running, which gives a better line.
   * @param {number} line
   * @param {string} message
   */
  errorAt(line, message) {
    return this.failures.thrown(line, new Error(message));
  }
}
