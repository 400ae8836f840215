// Adds the engine's methods to the element, with the same names and arguments. Each returns a promise.

import { rejectSurplus } from "../../engine/bindings/surplus.js";
import { CURSOR_MOVES, QUERIES } from "../../engine/remote-run.js";

/** @import { Run } from "../../engine/types" */

/** `ask` only reads, `go` moves the cursor, `jump` may also switch branches, and `act` changes the run. */
/** @typedef {"ask" | "go" | "jump" | "act"} MethodKind */

/**
 * The methods that may change the run. The type checker reports any method that is missing from both this
 * table and the lists in engine.js.
 * @type {Record<Exclude<keyof Run, "free" | "frameDelta" | "resized" | "checkCommand" | "seekBookmark" | "toOpeningLink" | "diagramEvents" | "skipRepeats" |
 *   "skipBroadcast" | "broadcastCard" | "checkOption" | "saveBranches" | "restoreBranches" |
 *   "lines" | (typeof QUERIES)[number] | (typeof CURSOR_MOVES)[number]>, "jump" | "act">}
 */
const CHANGES = {
  proceed: "jump",
  leave: "jump",
  seekLine: "jump",
  toStory: "jump",
  switchRule: "jump",
  setOption: "jump",
  act: "act",
  submit: "act",
  crash: "act",
  restart: "act",
  pause: "act",
  resume: "act",
  sync: "act",
  wipe: "act",
  fire: "act",
  cut: "act",
  restoreLink: "act",
  partition: "act",
  heal: "act",
  deliver: "act",
  drop: "act",
  duplicate: "act",
  delay: "act",
  switchBranch: "act",
};

/**
 * Every method and its kind.
 * @type {Record<string, MethodKind>}
 */
export const METHODS = {
  ...Object.fromEntries(QUERIES.map((method) => [method, "ask"])),
  ...Object.fromEntries(CURSOR_MOVES.map((method) => [method, "go"])),
  ...CHANGES,
};

/** The methods that only the element has. */
export const OWN_METHODS = [
  "play",
  "halt",
  "playToResult",
  "fromText",
  "fromLink",
  "next",
  "back",
  "goToStep",
  "highlight",
  "ready",
];

/** No argument could change what these methods mean, and `halt()` always resolves. */
const UNMISTAKABLE = ["halt", "ready"];

/**
 * Adds the engine's methods to a prototype, and makes its own methods reject surplus arguments as those do.
 * @param {{ call: (kind: MethodKind, method: string, args: unknown[]) => Promise<unknown> }} prototype
 */
export function addMethods(prototype) {
  for (const name of OWN_METHODS) {
    const own = Reflect.get(prototype, name);
    define(prototype, name, async function (...args) {
      if (!UNMISTAKABLE.includes(name)) rejectSurplus(name, args, own.length);
      return own.apply(this, args);
    });
  }

  for (const [method, kind] of Object.entries(METHODS)) {
    if (Object.hasOwn(prototype, method)) throw new Error(`${method} clashes with an engine method.`);
    define(prototype, method, function (...args) {
      return this.call(kind, method, args);
    });
  }
}

/**
 * @template {object} Holder
 * @param {Holder} prototype
 * @param {string} name
 * @param {(this: Holder, ...args: unknown[]) => unknown} value
 */
function define(prototype, name, value) {
  Object.defineProperty(prototype, name, { value, configurable: true, writable: true });
}
