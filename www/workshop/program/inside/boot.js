// One execution of a program's top level, on one server of one cluster.
//
// A boot is reused for many events, in any order, so nothing in it may remember an event. Its top-level
// variables and disk are replaced before each event, and `seal` deals with everything else that handlers can
// reach:
//
// - Functions, classes, and objects that only closures refer to are frozen.
// - The local variables that closures captured are checked for changes after each event.
// - An object that is both captured and part of the state, such as `this` in a handler that a constructor
//   registers, becomes an *anchor*. It keeps its identity, and is emptied and refilled before each event.
//
// Replacing the variables is skipped if they already hold the right state, as long as nothing could tell them
// from a restored copy. `isResumable`, here and in the program's outline, says whether that is certain.

/** @import { Runtime } from "./runtime.js" */

/**
 * A local variable that a closure captured. Its ID is the same in every boot.
 * @typedef {{ id: string, name: string, line: number, get: () => unknown, value?: unknown }} Captured
 */

/**
 * A value that the program can reach, with the path to it and the line that declares the path's variable.
 * @typedef {[value: any, path: string, line: number]} Reference
 */

/**
 * The program's top-level variables.
 * @typedef {object} Variables
 * @property {(store: object, applied: number) => Record<string, any>} save
 * @property {(memory: object, disk: object | null) => void} load
 */

export class Boot {
  /**
   * @param {Runtime} runtime
   * @param {string} me
   * @param {number} size
   */
  constructor(runtime, me, size) {
    this.runtime = runtime;
    this.me = me;
    this.servers = Object.freeze(Array.from({ length: size }, (_, index) => `n${index + 1}`));
    this.others = Object.freeze(this.servers.filter((server) => server !== me));
    /** @type {{ on: Function[], onTimer: Function[], onRequest: Function[] }} */
    this.handlers = { on: [], onTimer: [], onRequest: [] };
    /**
     * The stack of lines that registered each handler. It's only filled while names are being collected.
     * @type {Map<string, number[]>}
     */
    this.registrations = new Map();
    /** @type {Variables} */
    this.variables = { save: () => ({}), load: () => {} };
    /** @type {object | null} */
    this.disk = null;
    /**
     * The top-level functions, classes and constants.
     * @type {Map<string, () => any>}
     */
    this.fixed = new Map();
    /** @type {Captured[]} */
    this.captured = [];
    /** @type {Map<string, number>} */
    this.captureCounts = new Map();
    /** @type {Map<string, any>} */
    this.anchors = new Map();
    /**
     * The functions and symbols that the state may refer to, by the path at which they were found.
     * @type {Map<string, unknown>}
     */
    this.constants = new Map();
    /** @type {Map<unknown, string>} */
    this.constantIds = new Map();
    /** @type {Map<unknown, string>} */
    this.classNames = new Map();
    /** False if handlers can reach an object whose identity a saved state would lose. */
    this.isResumable = true;
    /**
     * What the last event left in the runtime, if the next one may continue from there.
     * @type {{ values: Record<string, string>, applied: number, needsPacking: boolean, hasCollections: boolean } | null}
     */
    this.lastEvent = null;
  }

  /**
   * Records a local variable that a closure has captured.
   * @param {string} name
   * @param {number} line
   * @param {() => unknown} get
   */
  watch(name, line, get) {
    const place = `${name}@${line}`;
    const count = this.captureCounts.get(place) ?? 0;
    this.captureCounts.set(place, count + 1);
    this.captured.push({ id: `${place}#${count}`, name, line, get });
  }

  /** Makes the boot safe to reuse. Throws if a closure hides an object that can't be frozen. */
  seal() {
    /** @type {Reference[]} */
    const roots = [];
    for (const [name, get] of this.fixed) {
      const value = get();
      roots.push([value, name, this.runtime.outline.lines[name]]);
      if (value?.prototype) this.classNames.set(value.prototype, name);
    }

    const state = this.findState(roots);
    const handlers = Object.values(this.handlers).flat();
    roots.push([handlers, "handlers", 0]);

    this.captured = this.captured.filter((variable) => {
      try {
        variable.value = variable.get();
      } catch {
        return false; // Its declaration never ran, so it can't ever be used.
      }
      return true;
    });
    for (const { value, id, line } of this.captured) roots.push([value, id, line]);

    // Freezing adds everything that it reaches to `roots`. Any data among that has an identity that saving would lose.
    this.freeze(roots, state);
    this.isResumable = roots.every(
      ([value, path]) => value === handlers || path.endsWith(".prototype") || !this.isData(value),
    );
  }

  /**
   * Returns the objects in the variables and on the disk, and adds the code that they refer to to `roots`.
   * @param {Reference[]} roots
   */
  findState(roots) {
    const { lines, diskName } = this.runtime.outline;
    const state = new Set();

    /** @type {Reference[]} */
    const queue = Object.entries(this.variables.save({}, 0)).map(([name, value]) => [
      value,
      name,
      lines[name],
    ]);
    queue.push([this.disk, diskName, lines[diskName]]);

    for (const [value, path, line] of queue) {
      if (typeof value === "function" || typeof value === "symbol") roots.push([value, path, line]);
      if (typeof value !== "object" || value === null || state.has(value)) continue;
      state.add(value);
      const items = value instanceof Set || value instanceof Map ? [...value] : [];
      for (const [key, child] of [...Object.entries(value), ...items.entries()]) {
        queue.push([child, `${path}.${key}`, line]);
      }
    }

    return state;
  }

  /**
   * Freezes everything that `queue` refers to, stopping at objects in the state.
   * @param {Reference[]} queue
   * @param {Set<unknown>} state
   */
  freeze(queue, state) {
    const { frozen, ownKeys, bound } = this.runtime.builtIns;
    const iterators = Object.getPrototypeOf(Object.getPrototypeOf([].values()));
    const stateful = [Set.prototype, Map.prototype, iterators];
    const seen = new Set();

    for (const [value, path, line] of queue) {
      const isCode = typeof value === "function" || typeof value === "symbol";
      if ((!isCode && Object(value) !== value) || seen.has(value)) continue;
      seen.add(value);

      if (isCode) {
        this.constants.set(path, value);
        this.constantIds.set(value, path);
      }
      if (typeof value === "symbol" || frozen.has(value)) continue;

      const prototype = Object.getPrototypeOf(value);
      if (!frozen.has(prototype)) queue.push([prototype, `${path}.super`, line]);
      if (state.has(value) && Object.isExtensible(value) && !(value instanceof RegExp)) {
        this.anchors.set(path, value);
        continue;
      }
      if (stateful.some((type) => Object.prototype.isPrototypeOf.call(type, value))) {
        throw this.hiddenStateError(path.replace(/@\d+#\d+/, ""), line);
      }

      Object.freeze(value);
      if (bound.has(value)) queue.push([bound.get(value), `${path}.bound`, line]);
      for (const key of ownKeys(value)) {
        const { value: child, get, set } = Object.getOwnPropertyDescriptor(value, key) ?? {};
        if (get || set) queue.push([[get, set], `${path}.${String(key)}`, line]);
        else if (Object(child) === child || typeof child === "symbol")
          queue.push([child, `${path}.${String(key)}`, line]);
      }
    }
  }

  /**
   * Whether a value is an object that the program created, other than a function.
   * @param {unknown} value
   */
  isData(value) {
    const isObject = typeof value === "object" && value !== null;
    return isObject && !this.runtime.builtIns.frozen.has(value);
  }

  /** Throws if an event has changed a captured variable. */
  checkCaptured() {
    for (let i = 0; i < this.captured.length; i++) {
      const { name, line, get, value } = this.captured[i];
      if (!Object.is(get(), value)) throw this.hiddenStateError(name, line);
    }
  }

  /**
   * @param {string} name
   * @param {number} line
   */
  hiddenStateError(name, line) {
    return this.runtime.errorAt(
      line,
      `\`${name}\` is inside a function, class or block, where it can't be saved between events. ` +
        "Declare it at the top level.",
    );
  }

  /**
   * Empties the anchors. Returns false if an event has locked one, in which case the boot can't be reused.
   */
  clearAnchors() {
    for (const anchor of this.anchors.values()) {
      if (!Object.isExtensible(anchor)) return false;

      if (anchor instanceof Set || anchor instanceof Map) anchor.clear();
      if (Array.isArray(anchor)) anchor.length = 0;
      for (const key of this.runtime.builtIns.ownKeys(anchor)) {
        if (key !== "length" || !Array.isArray(anchor)) delete anchor[key];
      }
    }
    return true;
  }
}
