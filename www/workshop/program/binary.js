// Reads and writes QuickJS's binary serialization format, in which all values enter and leave the sandbox.
//
// Saving and restoring a server's state is most of an event's cost. QuickJS handles this format about three
// times as fast as JSON, which leaves the conversion to text to the host's much faster engine. The format
// also keeps `undefined`, `Infinity` and shared references. It is private to QuickJS, whose version is
// pinned.
//
// A document is a version byte, a table of property names and one tagged value. Lengths and indexes are
// LEB128.

const VERSION = 5;
export const [NULL, UNDEFINED, FALSE, TRUE, INTEGER, FLOAT, STRING, OBJECT, ARRAY] = [
  1, 2, 3, 4, 5, 6, 7, 8, 9,
];
const REFERENCE = 19;

/** The result of reading a value that the format can't represent faithfully. */
export const UNSUPPORTED = Symbol("unsupported");

const float = new Float64Array(1);
const floatBytes = new Uint8Array(float.buffer);

/** A position in a document. */
export class Cursor {
  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.bytes = bytes;
    this.at = 0;
  }

  /** Reads a length or an index. */
  number() {
    let number = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.bytes[this.at++];
      number |= (byte & 0x7f) << shift;
      if (byte < 0x80) return number >>> 0;
    }
  }

  integer() {
    const zigzag = this.number();
    return (zigzag >>> 1) ^ -(zigzag & 1);
  }

  float() {
    for (let i = 0; i < 8; i++) floatBytes[i] = this.bytes[this.at++];
    return float[0];
  }
}

export class Reader extends Cursor {
  /** @type {string[]} */
  names = [];
  /** @type {object[]} */
  objects = [];
  isSupported = true;

  /**
   * Reads the document at an offset.
   * @param {number} at
   * @returns {any}
   */
  read(at) {
    this.at = at + 1;
    this.names = [];
    this.objects = [];
    this.isSupported = true;

    for (let count = this.number(); count > 0; count--) this.names.push(this.#string());
    const value = this.#value();
    return this.isSupported ? value : UNSUPPORTED;
  }

  #string() {
    const { bytes } = this;
    const header = this.number();
    const end = this.at + ((header >>> 1) << (header & 1));

    let text = "";
    if (header & 1) {
      for (let at = this.at; at < end; at += 2) text += String.fromCharCode(bytes[at] | (bytes[at + 1] << 8));
    } else {
      for (let at = this.at; at < end; at++) text += String.fromCharCode(bytes[at]);
    }

    this.at = end;
    return text;
  }

  /** @returns {unknown} */
  #value() {
    switch (this.bytes[this.at++]) {
      case NULL:
        return null;
      case FALSE:
        return false;
      case TRUE:
        return true;
      case INTEGER:
        return this.integer();
      case FLOAT:
        return this.float();
      case STRING:
        return this.#string();
      case OBJECT:
        return this.#object();
      case ARRAY:
        return this.#array();
      case UNDEFINED:
        return undefined;
      case REFERENCE:
        return this.objects[this.number()];
      default:
        this.isSupported = false;
        return undefined;
    }
  }

  #object() {
    /** @type {Record<string, unknown>} */
    const object = {};
    this.objects.push(object);

    for (let count = this.number(); count > 0 && this.isSupported; count--) {
      const atom = this.number();
      const key = atom & 1 ? atom >>> 1 : this.names[(atom >>> 1) - 1];
      const value = this.#value();
      if (key === "__proto__")
        Object.defineProperty(object, key, { value, enumerable: true, writable: true });
      else object[key] = value;
    }

    return object;
  }

  #array() {
    /** @type {unknown[]} */
    const array = [];
    this.objects.push(array);

    for (let count = this.number(); count > 0 && this.isSupported; count--) {
      // The format doesn't distinguish `undefined` from a hole.
      if (this.bytes[this.at] === UNDEFINED) this.isSupported = false;
      array.push(this.#value());
    }

    return array;
  }
}

export class Writer {
  /** @param {Uint8Array} target Receives each document. */
  constructor(target) {
    this.target = target;
    // The table of names comes first but is only known at the end, so the value is written here and then
    // copied.
    this.body = new Uint8Array(target.length);
    this.bytes = target;
    this.at = 0;
    /** @type {Map<string, number>} */
    this.names = new Map();
  }

  /**
   * Writes a document. QuickJS writes references but doesn't read them, so the value must be a tree.
   * @param {unknown} value
   */
  write(value) {
    this.names = new Map();
    this.bytes = this.body;
    this.at = 0;
    this.#value(value);
    const length = this.at;

    this.bytes = this.target;
    this.at = 0;
    this.#number(VERSION);
    this.#number(this.names.size);
    for (const name of this.names.keys()) this.#string(name);
    this.target.set(this.body.subarray(0, length), this.at);
  }

  /** @param {number} number */
  #number(number) {
    let rest = number >>> 0;
    for (; rest >= 0x80; rest >>>= 7) this.bytes[this.at++] = rest | 0x80;
    this.bytes[this.at++] = rest;
  }

  /** @param {string} text */
  #string(text) {
    const { bytes } = this;
    const start = this.at;
    this.#number(text.length << 1);

    let at = this.at;
    let bits = 0;
    for (let i = 0; i < text.length; i++) {
      const code = text.charCodeAt(i);
      bits |= code;
      bytes[at++] = code;
    }

    if (bits > 0xff) {
      // Latin-1 wasn't enough, so flag the string as UTF-16 and write it again.
      bytes[start] |= 1;
      at = this.at;
      for (let i = 0; i < text.length; i++) {
        bytes[at++] = text.charCodeAt(i);
        bytes[at++] = text.charCodeAt(i) >> 8;
      }
    }

    this.at = at;
  }

  /** @param {any} value */
  #value(value) {
    if (typeof value === "string") {
      this.bytes[this.at++] = STRING;
      this.#string(value);
    } else if (typeof value === "number" && value === (value | 0)) {
      this.bytes[this.at++] = INTEGER;
      this.#number((value << 1) ^ (value >> 31));
    } else if (typeof value === "number") {
      this.bytes[this.at++] = FLOAT;
      float[0] = value;
      for (const byte of floatBytes) this.bytes[this.at++] = byte;
    } else if (typeof value === "boolean") {
      this.bytes[this.at++] = value ? TRUE : FALSE;
    } else if (value === null || value === undefined) {
      this.bytes[this.at++] = value === null ? NULL : UNDEFINED;
    } else {
      this.#object(value);
    }
  }

  /** @param {any} object */
  #object(object) {
    if (Array.isArray(object)) {
      this.bytes[this.at++] = ARRAY;
      this.#number(object.length);
      for (const item of object) this.#value(item);
      return;
    }

    const keys = Object.keys(object);
    this.bytes[this.at++] = OBJECT;
    this.#number(keys.length);

    for (const key of keys) {
      let atom = this.names.get(key);
      if (atom === undefined) {
        atom = this.names.size + 1;
        this.names.set(key, atom);
      }
      this.#number(atom << 1);
      this.#value(object[key]);
    }
  }
}
