// Validates the arguments of the engine's methods. JavaScript can pass any value, and WebAssembly would
// misread an invalid one or trap, so complete-bindings.js checks every call against these tables first.

import { KINDS, SIGNATURES } from "./signatures.js";
import { rejectSurplus } from "./surplus.js";

/** @import { Frame } from "../types" */

/** @typedef {{ expected: string, fits: (value: unknown) => boolean }} Kind */
/**
 * A method's parameters, by name.
 * @typedef {Record<string, Kind>} Parameters
 */

/** The largest number that fits in a 32-bit WebAssembly argument. */
const MAX_UINT32 = 2 ** 32 - 1;

/** @param {unknown} value */
const isString = (value) => typeof value === "string";

/** @param {unknown} value */
const isAmount = (value) => typeof value === "number" && value >= 0 && value <= MAX_UINT32;

/**
 * Negative times mean the start of the run, and `Infinity` means the end.
 * @param {unknown} value
 */
const isTime = (value) => typeof value === "number" && !Number.isNaN(value);

/**
 * Uses `Array.from` because `every` skips the holes in a sparse array.
 * @param {unknown} value
 * @param {(item: unknown) => boolean} fits
 */
const isListOf = (value, fits) => Array.isArray(value) && Array.from(value).every(fits);

/** @param {unknown} value */
const isGroup = (value) => isListOf(value, isString) && /** @type {[]} */ (value).length > 0;

/**
 * A validator for each type.
 * @type {Record<string, (value: unknown) => boolean>}
 */
const VALIDATORS = {
  string: isString,
  boolean: (value) => value === undefined || typeof value === "boolean",
  Amount: isAmount,
  Whole: (value) => Number.isInteger(value) && isAmount(value),
  number: isTime,
  "Edit[]": (value) => isListOf(value, Boolean), // the engine checks their contents
  "string[]": (value) => isListOf(value, isString),
  "string[][]": (value) => isListOf(value, isGroup) && /** @type {[]} */ (value).length > 0,
  '"time" | "steps"': (value) => value === "time" || value === "steps",
  Uint8Array: (value) => value instanceof Uint8Array,
};

/**
 * @param {string} name the name of an argument kind; a trailing `?` makes the argument optional
 * @returns {Kind}
 */
function kindOf(name) {
  const [type, expected] = KINDS[name.replace("?", "")];
  const fits = VALIDATORS[type];
  if (!name.endsWith("?")) return { expected, fits };

  return {
    expected: `${expected}, or nothing`,
    fits: (value) => value === undefined || value === null || fits(value),
  };
}

/**
 * @param {Record<string, string>} parameters
 * @returns {Parameters}
 */
const kindsOf = (parameters) =>
  Object.fromEntries(Object.entries(parameters).map(([name, kind]) => [name, kindOf(kind)]));

/**
 * The methods of each engine class.
 * @type {Record<string, Record<string, Parameters>>}
 */
export const CLASSES = Object.fromEntries(
  Object.entries(SIGNATURES).map(([name, methods]) => [
    name,
    Object.fromEntries(Object.entries(methods).map(([method, parameters]) => [method, kindsOf(parameters)])),
  ]),
);

/** The methods of a run. */
export const PARAMETERS = CLASSES.Run;
CLASSES.Observed = PARAMETERS; // `Observed` has a subset of the same methods

/**
 * Throws a descriptive error if one of the arguments that a method takes is invalid.
 * @param {string} method
 * @param {unknown[]} args
 * @param {Record<string, Parameters>} [methods]
 */
export function checkCall(method, args, methods = PARAMETERS) {
  if (!Object.hasOwn(methods, method)) throw new Error(`The engine doesn't support “${method}”.`);

  const parameters = Object.entries(methods[method]);
  for (const [n, [name, { expected, fits }]] of parameters.entries()) {
    if (fits(args[n])) continue;

    const names = parameters.map(([known]) => known).join(", ");
    const which = parameters.length > 1 ? ` as ${name}` : "";
    throw new Error(`${method}(${names}): expected ${expected}${which}, got ${formatValue(args[n])}`);
  }
}

/**
 * Throws if `answer` isn't one of the answers that the story is waiting for.
 * @param {Pick<Frame, "pause">} frame
 * @param {unknown} answer
 */
export function checkAnswer({ pause }, answer) {
  const count = pause?.answers.length ?? 0;
  if (answer === undefined || answer === null || Number(answer) < count) return;

  const expected = count > 0 ? `an answer from 0 to ${count - 1}` : "no answer (there is no question here)";
  throw new Error(`proceed(answer): expected ${expected}, got ${formatValue(answer)}`);
}

/**
 * Validates a call and returns copies of the arguments that the method takes. Copying and dropping extra
 * arguments matters because proxies (such as Vue's reactive arrays) and functions can't be posted to a
 * worker.
 * @param {string} method
 * @param {unknown[]} given
 * @param {Record<string, Parameters>} [methods]
 */
export function checkedArguments(method, given, methods = PARAMETERS) {
  const args = method === "submit" ? fullSubmit(given) : given;
  checkCall(method, args, methods);

  const { length } = Object.keys(methods[method]);
  rejectSurplus(method, args, length);
  return args.slice(0, length).map(copy);
}

/**
 * Expands the short forms of `submit`, which name at most a server or a client before the command.
 * @param {unknown[]} args
 */
function fullSubmit(args) {
  if (args.length > 2) return args;

  const [name, command] = args.length === 2 ? args : [null, args[0]];
  const isClient = typeof name === "string" && /^c\d+$/.test(name);
  return isClient ? [name, null, command] : ["c1", name, command];
}

/**
 * @param {unknown} value
 * @returns {unknown}
 */
function copy(value) {
  return Array.isArray(value) ? Array.from(value, copy) : value;
}

/** The maximum length of a value quoted in an error, in characters. */
const MAX_QUOTED_LENGTH = 60;

/**
 * Formats a value for an error message.
 * @param {unknown} value
 */
function formatValue(value) {
  if (value === undefined) return "nothing";
  if (typeof value === "function") return "a function";

  const shown = typeof value === "object" || typeof value === "string" ? asJson(value) : String(value);
  return shown.length > MAX_QUOTED_LENGTH ? `${shown.slice(0, MAX_QUOTED_LENGTH)}…` : shown;
}

/**
 * @param {unknown} value
 * @returns {string}
 */
function asJson(value) {
  try {
    return JSON.stringify(value) ?? "an object";
  } catch {
    return "an object";
  }
}
