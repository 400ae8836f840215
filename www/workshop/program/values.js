// Converts a server's state and messages to and from the JSON in requests and responses. The text ends up in
// the fingerprints of published links, so its form must not change.
//
// Plain data is written as `JSON.stringify` writes it. Anything else becomes an object with a `$type`:
//
//   {"$type":"undefined"}, and likewise "Infinity", "-Infinity", "NaN" and an array's "hole"
//   {"$type":"Set","items":[1]}           {"$type":"Map","items":[["a",1]]}
//   {"$type":"class Entry","term":1}      {"$type":"Array","items":[],"fields":{"n2":1}}
//
// inside/packer.js has the full list. A program's own `$type` key gains another `$`. An object that occurs
// twice is written twice, so that the engine can read the state as a tree, and the memory's `$shared` lists
// the pairs of paths that lead to the same object.

import { LIMITS } from "./limits.js";

/** The key that stands for `$type` in objects on their way into and out of the sandbox. */
export const TAG = "\0$type";

/** @type {Record<string, unknown>} */
const PRIMITIVES = { __proto__: null, undefined, Infinity, "-Infinity": -Infinity, NaN };

/** @typedef {(string | number)[]} Path */

/** A value that can't be written. The message continues a sentence about the value. */
export class ValueError extends Error {
  /**
   * @param {string} message
   * @param {Path} path
   */
  constructor(message, path) {
    super(message);
    this.path = path;
  }
}

export const TOO_LARGE = `is larger than ${LIMITS.text.toLocaleString("en")} characters of JSON`;

/** Writes values, and records which objects they share. */
class Encoder {
  constructor() {
    /** @type {Map<object, Path>} */
    this.seen = new Map();
    /** @type {object[]} */
    this.open = [];
    /** @type {Path} */
    this.path = [];
    /** @type {[Path, Path][]} */
    this.shared = [];
    this.isCopying = false;
    this.allowsCycles = false;
    /** A lower bound on the length of the text so far. */
    this.length = 0;
  }

  /**
   * @param {string | number} key
   * @param {any} value
   * @returns {string}
   */
  child(key, value) {
    // Shared objects can make the text exponentially larger than the data, so stop early.
    this.length += typeof value === "string" ? value.length + 2 : 2;
    if (this.length > 2 * LIMITS.text) throw new ValueError(TOO_LARGE, [...this.path, key]);

    if (value === undefined || (typeof value === "number" && !Number.isFinite(value))) {
      return `{"$type":"${value}"}`;
    }
    if (typeof value !== "object" || value === null) return JSON.stringify(value);

    this.path.push(key);
    const text = this.#reference(value);
    this.path.pop();
    return text;
  }

  /** @param {object} object */
  #reference(object) {
    const first = this.seen.get(object);
    const { isCopying } = this;
    if (!first) this.seen.set(object, [...this.path]);
    else if (!isCopying) this.shared.push([[...this.path], first]);

    if (first && this.open.includes(object)) {
      if (this.allowsCycles) return "null";
      throw new ValueError("contains itself", this.path);
    }
    if (this.open.push(object) > LIMITS.depth) {
      throw new ValueError(`is nested more than ${LIMITS.depth} levels deep`, this.path);
    }

    this.isCopying = first !== undefined;
    const text = Array.isArray(object)
      ? `[${object.map((item, index) => this.child(index, item))}]`
      : `{${Object.entries(object).map(([key, value]) => this.#field(key, value))}}`;
    this.isCopying = isCopying;
    this.open.pop();
    return text;
  }

  /**
   * @param {string} key
   * @param {unknown} value
   */
  #field(key, value) {
    const name = key === TAG ? "$type" : /^\$+type$/.test(key) ? `$${key}` : key;
    return `${JSON.stringify(name)}:${this.child(key, value)}`;
  }
}

/**
 * Returns the text of a message. Throws a `ValueError` if it has none.
 * @param {unknown} message
 */
export function encodeMessage(message) {
  const text = new Encoder().child("message", message);
  if (text.length > LIMITS.text) throw new ValueError(TOO_LARGE, []);
  return text;
}

/**
 * Returns the two lines of a server's state. Throws a `ValueError` whose path starts with `memory` or `disk`.
 * @param {Record<string, unknown>} memory
 * @param {object | null} disk
 */
export function encodeState(memory, disk) {
  const encoder = new Encoder();
  const diskText = disk ? encoder.child("disk", disk) : "";
  // The disk must make sense without the memory's `$shared`, which a crash erases.
  encoder.allowsCycles = true;
  let memoryText = encoder.child("memory", memory);

  if (encoder.shared.length > 0) {
    memoryText = `${memoryText.slice(0, -1)},"$shared":${JSON.stringify(encoder.shared)}}`;
  }
  if (memoryText.length + diskText.length < LIMITS.text) return `${memoryText}\n${diskText}`;

  const sizes = Object.entries(JSON.parse(memoryText)).map(([name, value]) => ({
    path: ["memory", name],
    size: JSON.stringify(value).length,
  }));
  sizes.push({ path: ["disk"], size: diskText.length });
  throw new ValueError(TOO_LARGE, sizes.reduce((a, b) => (b.size > a.size ? b : a)).path);
}

/**
 * An event and the state that it applies to, on their way into the sandbox.
 * @typedef {object} Input
 * @property {string} me
 * @property {number} size The number of servers.
 * @property {any} memory
 * @property {any} disk
 * @property {any[]} event
 * @property {Links} [links] Only present if the sandbox has to unpack something.
 */

/**
 * Only trees can enter the sandbox, so shared references are restored inside it. Paths start at the `Input`.
 * @typedef {object} Links
 * @property {Path[]} tagged The location of every tagged object.
 * @property {[Path, Path][]} shared Each further location of an object, with its first location.
 */

/**
 * Whether part of a request is a tree without tagged values, so that `JSON.parse` is enough to restore it.
 * @param {string} text
 */
export const isPlainText = (text) => !/\$(?:type|shared|anchors)":/.test(text);

/**
 * Parses a request.
 * @param {string} request
 * @returns {Input}
 */
export function decodeRequest(request) {
  const [server, memory, disk, event] = request.split("\n");
  const isPlain = isPlainText(request);
  const json = `[${server},${memory || null},${disk || null},${event}]`;
  const [[me, size], memoryValue, diskValue, eventValue] = JSON.parse(isPlain ? json : retag(json));

  /** @type {Input} */
  const input = { me, size, memory: memoryValue, disk: diskValue, event: eventValue };
  if (isPlain) return input;

  /** @type {Links} */
  const links = { tagged: [], shared: input.memory?.$shared ?? [] };
  delete input.memory?.$shared;
  for (const [copy] of links.shared) {
    const holder = copy.slice(0, -1).reduce((/** @type {any} */ object, key) => object[key], input);
    holder[copy[copy.length - 1]] = null;
  }

  findTagged(input, [], links.tagged);
  if (links.tagged.length > 0 || links.shared.length > 0 || input.memory?.$anchors) input.links = links;
  return input;
}

/**
 * Turns `$type` back into `TAG`, and removes the extra `$` from a program's own keys.
 * @param {string} json
 */
function retag(json) {
  // Quotes inside strings are escaped, so this only matches whole keys.
  return json.replace(/([{,])"\$(\$*)type":/g, (_, before, extra) => {
    return `${before}${JSON.stringify(extra ? `${extra}type` : TAG)}:`;
  });
}

/**
 * Restores the tagged primitives in an object, and adds the paths of the other tagged values to `found`.
 * @param {any} holder
 * @param {Path} path
 * @param {Path[]} found
 */
function findTagged(holder, path, found) {
  for (const key of Object.keys(holder)) {
    const value = holder[key];
    if (typeof value !== "object" || value === null) continue;
    if (TAG in value && value[TAG] in PRIMITIVES) {
      holder[key] = PRIMITIVES[value[TAG]];
      continue;
    }

    path.push(key);
    if (TAG in value) found.push([...path]);
    findTagged(value, path, found);
    path.pop();
  }
}
