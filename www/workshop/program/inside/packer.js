// Only plain objects and arrays can leave the sandbox. The packer replaces every other value with a tagged
// object, and turns those back into the original values for the next event. It visits the whole state in
// interpreted code, so the runtime only uses it for programs that need it.

/** @import { Input, Links } from "../values.js" */
/** @import { Runtime } from "./runtime.js" */

export class Packer {
  /**
   * @param {Runtime} runtime
   * @param {string} tag The key that holds a tagged object's type.
   */
  constructor(runtime, tag) {
    this.runtime = runtime;
    this.tag = tag;
    /** @type {Map<object, any>} */
    this.copies = new Map();
    /** @type {(string | number)[]} */
    this.path = [];
    /** Whether the value stays in this server's memory, and can therefore refer to its functions. */
    this.isLocal = false;
    /**
     * Instances on the disk whose classes are declared after the call of `persistent`.
     * @type {[object, string][]}
     */
    this.waiting = [];
  }

  /**
   * @param {Record<string, unknown>} memory
   * @param {object | null} disk
   */
  packState(memory, disk) {
    const packedDisk = this.packValue(this.runtime.outline.diskName, disk);
    this.isLocal = true;
    return [this.fields(memory, {}), packedDisk];
  }

  /**
   * Packs only the variables that are Sets or Maps, without visiting their items. This is enough for most
   * programs, and the host rejects the result if it isn't.
   * @param {Record<string, unknown>} memory
   */
  packCollections(memory) {
    const copy = { ...memory };
    /** @type {unknown[]} */
    const seen = [];

    for (const name in memory) {
      const value = memory[name];
      if (typeof value !== "object" || !(value instanceof Set || value instanceof Map)) continue;
      if (seen.includes(value) || Object.keys(value).length > 0) return memory;
      seen.push(value);
      copy[name] = { [this.tag]: value instanceof Set ? "Set" : "Map", items: [...value] };
    }

    return copy;
  }

  /**
   * Packs a message or the disk.
   * @param {string} name
   * @param {unknown} value
   */
  packValue(name, value) {
    this.copies = new Map();
    this.path = [];
    this.isLocal = false;
    return this.pack(name, value);
  }

  /**
   * @param {string | number} key
   * @param {any} value
   * @returns {unknown}
   */
  pack(key, value) {
    const type = typeof value;
    if (type === "string" || type === "number" || type === "boolean" || value === null) return value;
    if (type === "undefined") return { [this.tag]: type };
    if (type === "bigint") return { [this.tag]: "BigInt", value: String(value) };

    const { limits } = this.runtime;
    if (this.path.push(key) > limits.depth)
      throw this.error(`is nested more than ${limits.depth} levels deep.`, 1);
    const packed = type === "object" ? (this.copies.get(value) ?? this.object(value)) : this.constant(value);
    this.path.pop();
    return packed;
  }

  /** @param {Function | symbol} value */
  constant(value) {
    const id = this.runtime.boot.constantIds.get(value);
    if (id !== undefined && this.isLocal) return { [this.tag]: "constant", id };
    if (typeof value === "symbol")
      throw this.error("is a symbol, which can't be saved or sent. Use a string.");
    const reason = this.isLocal
      ? "was created during an event, so it can't be saved for the next one"
      : "can't be sent or stored on the disk";
    throw this.error(`is a function that ${reason}. Store the data that the function needs instead.`);
  }

  /** @param {any} value */
  object(value) {
    const prototype = Object.getPrototypeOf(value);
    if (prototype === Object.prototype) return this.fields(value, {});
    if (prototype === Array.prototype || prototype === Set.prototype || prototype === Map.prototype) {
      return this.collection(value);
    }
    if (prototype === null) return this.fields(value, { [this.tag]: "dictionary" });
    if (prototype === RegExp.prototype) {
      return { [this.tag]: "RegExp", source: value.source, flags: value.flags, lastIndex: +value.lastIndex };
    }

    const name = this.runtime.className(prototype);
    if (name === undefined || [Array, Set, Map, RegExp, Error].some((type) => value instanceof type)) {
      throw this.error(
        "can't be saved or sent. Use plain objects, arrays, Sets, Maps, or instances of a top-level class " +
          "that doesn't extend a built-in one.",
      );
    }
    return this.fields(value, { [this.tag]: `class ${name}` });
  }

  /**
   * @param {any} object
   * @param {any} copy
   */
  fields(object, copy) {
    this.copies.set(object, copy);
    const keys = Object.keys(object);
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i];
      const value = object[key];
      copy[key] = typeof value === "string" || typeof value === "number" ? value : this.pack(key, value);
    }
    return copy;
  }

  /** @param {any} value An array, a Set or a Map. */
  collection(value) {
    const isArray = Array.isArray(value);
    const source = isArray ? value : [...value];
    if (source.length > this.runtime.limits.text) throw this.error("has too many items to be saved or sent.");

    // Programs sometimes use a collection as an object, as in `votes["n2"] = true`.
    const names = this.runtime.namedKeys(value);
    /** @type {unknown[]} */
    const items = [];
    const type = isArray ? "Array" : value instanceof Set ? "Set" : "Map";
    /** @type {any} */
    const copy = isArray && names.length === 0 ? items : { [this.tag]: type, items };
    this.copies.set(value, copy);

    for (let i = 0; i < source.length; i++) {
      items[i] = i in source ? this.pack(i, source[i]) : { [this.tag]: "hole" };
    }

    if (names.length > 0)
      copy.fields = this.fields(Object.fromEntries(names.map((key) => [key, value[key]])), {});
    return copy;
  }

  /**
   * Returns an error about the value that is being packed.
   * @param {string} problem
   * @param {number} [levels] The number of keys of its path to show.
   */
  error(problem, levels = 6) {
    const [name, ...keys] = this.path.slice(0, levels);
    const path = name + keys.map((key) => (typeof key === "number" ? `[${key}]` : `.${key}`)).join("");
    return this.runtime.errorAt(this.runtime.lineOf(String(name)), `\`${path}\` ${problem}`);
  }

  /**
   * Restores the shared references, tagged objects and anchors of an input, in place.
   * @param {Input} input
   * @param {Links} links
   * @param {Map<string, object>} anchors
   */
  unpack(input, { tagged, shared }, anchors) {
    /** @type {(path: (string | number)[]) => [any, string | number, any]} */
    const locate = (path) => {
      /** @type {any} */
      let holder = input;
      for (let i = 0; i < path.length - 1; i++) holder = holder[path[i]];
      const key = path[path.length - 1];
      return [holder, key, holder[key]];
    };

    const slots = tagged.map(locate);
    for (const [copy, first] of shared) {
      const [[holder, key], original] = [locate(copy), locate(first)];
      const [, , object] = original;
      holder[key] = object;
      slots.push(original, [holder, key, object]);
    }

    const targets = new Map();
    for (const id in input.memory?.$anchors) {
      if (anchors.has(id)) targets.set(input.memory.$anchors[id], anchors.get(id));
    }

    // Values can contain each other, so they are all created before any is filled.
    for (const [holder, key, packed] of slots) {
      const type = packed[this.tag];
      if (type === "hole") delete holder[key];
      else if (type && !targets.has(packed)) targets.set(packed, this.create(packed));
      if (targets.has(packed)) holder[key] = targets.get(packed);
    }
    for (const [packed, target] of targets) this.fill(target, packed);
  }

  /** @param {any} packed */
  create(packed) {
    const type = packed[this.tag];
    if (type === "Set" || type === "Map") this.runtime.hasCollections = true;
    switch (type) {
      case "Array":
        // The host wouldn't notice its named fields.
        this.runtime.needsPacking = true;
        return [];
      case "Set":
        return new Set();
      case "Map":
        return new Map();
      case "dictionary":
        return Object.create(null);
      case "BigInt":
        return BigInt(packed.value);
      case "RegExp":
        return Object.assign(new RegExp(packed.source, packed.flags), { lastIndex: packed.lastIndex });
      case "constant":
        if (this.runtime.boot.constants.has(packed.id)) return this.runtime.boot.constants.get(packed.id);
        throw new Error(`\`${packed.id}\` is a function that depends on the disk, so it can't be saved.`);
      default:
        return this.instantiate({}, type.slice("class ".length));
    }
  }

  /**
   * @param {object} instance
   * @param {string} name
   */
  instantiate(instance, name) {
    try {
      this.runtime.builtIns.setPrototypeOf(instance, this.runtime.boot.fixed.get(name)?.().prototype);
    } catch {
      this.waiting.push([instance, name]);
    }
    return instance;
  }

  /**
   * @param {any} target
   * @param {any} packed
   */
  fill(target, packed) {
    const type = packed[this.tag];
    if (type === "BigInt" || type === "RegExp" || type === "constant") return;

    let fields = packed;
    if (type === "Set" || type === "Map" || Array.isArray(target)) {
      const items = type ? packed.items : packed;
      if (type === "Set") for (const item of items) target.add(item);
      else if (type === "Map") for (const [key, value] of items) target.set(key, value);
      else Object.assign(target, items).length = items.length;
      fields = packed.fields ?? {};
    }

    // An assignment could run a setter, or fail because the frozen prototype has the same key.
    const { defineProperty } = this.runtime.builtIns;
    for (const key of Object.keys(fields)) {
      if (key === this.tag) continue;
      const value = fields[key];
      if (key in target)
        defineProperty(target, key, { value, writable: true, enumerable: true, configurable: true });
      else target[key] = value;
    }
  }
}
