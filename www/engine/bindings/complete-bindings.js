// The build appends this module to every engine's bindings. It adds the convenience methods declared in
// types.d.ts and makes every method validate its arguments, whether the caller is the page, the npm package
// or other code that loads the engine's files.

import { CLASSES, checkAnswer, checkedArguments } from "./arguments.js";

/** @typedef {Record<string, (...args: any[]) => any>} Methods */

/**
 * The compiled engine only accepts actions as lines of scenario text. This table maps each convenience method
 * to its line, so that `crash("n1")` becomes `act("crash n1")`.
 * @type {Record<string, (...args: any[]) => string>}
 */
const ACTION_LINES = {
  crash: (node) => `crash ${node}`,
  restart: (node) => `restart ${node}`,
  pause: (node) => `pause ${node}`,
  resume: (node) => `resume ${node}`,
  sync: (node) => `sync ${node}`,
  wipe: (node) => `wipe ${node}`,
  fire: (node, timer) => `fire ${node} ${timer}`,
  cut: (from, to, both) => `cut ${from}${both ? "<->" : "->"}${to}`,
  restoreLink: (a, b) => `restore ${a}<->${b}`,
};

/** @param {Record<string, *>} classes the classes exported by the bindings, by name */
export default function completeBindings(classes) {
  for (const [name, engineClass] of Object.entries(classes)) {
    if ("act" in engineClass.prototype) addMethods(engineClass.prototype);

    // Only our own workers call `Program` and `Attack`, so they have no signatures.
    for (const method of Object.keys(CLASSES[name] ?? {}))
      for (const holder of [engineClass, engineClass.prototype])
        if (Object.hasOwn(holder, method)) checkArguments(holder, method, CLASSES[name]);
  }
}

/** @param {Methods} run */
function addMethods(run) {
  for (const [method, line] of Object.entries(ACTION_LINES))
    define(run, method, function (...args) {
      return this.act(line(...args));
    });

  // A scenario's `heal` line fails if nothing is cut, but a Heal button shouldn't have to check first.
  define(run, "heal", function () {
    if (this.frame().cuts.length > 0) this.act("heal");
  });
}

/**
 * @param {Methods} holder
 * @param {string} method
 * @param {(typeof CLASSES)[string]} methods
 */
function checkArguments(holder, method, methods) {
  const compiled = holder[method];
  define(holder, method, function (...args) {
    const checked = checkedArguments(method, args, methods);
    if (method === "proceed" && checked.length > 0) checkAnswer(this.frame(), checked[0]);
    return compiled.apply(this, checked);
  });
}

/**
 * @param {Methods} holder
 * @param {string} method
 * @param {(this: any, ...args: unknown[]) => unknown} value
 */
function define(holder, method, value) {
  Object.defineProperty(holder, method, { value, configurable: true, writable: true });
}
