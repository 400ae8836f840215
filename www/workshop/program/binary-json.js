// Converts a document in QuickJS's binary format (see binary.js) straight to JSON.
//
// This is the fast path for ordinary data. It copies bytes without creating any objects, and gives up on
// anything that values.js would have to treat specially. The text is identical either way.

import { ARRAY, Cursor, FALSE, FLOAT, INTEGER, NULL, OBJECT, STRING, TRUE, UNDEFINED } from "./binary.js";
import { LIMITS } from "./limits.js";
import { TAG } from "./values.js";

const [QUOTE, DOLLAR, COMMA, COLON, BACKSLASH] = Array.from('"$,:\\', (mark) => mark.charCodeAt(0));
const [OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] = Array.from("[]{}", (mark) => mark.charCodeAt(0));
const [SPACE, TILDE, ZERO, NINE, LINE_BREAK] = Array.from(" ~09\n", (mark) => mark.charCodeAt(0));

/** Values that come close to the limit on nesting take the general path, which enforces it. */
const MAX_DEPTH = LIMITS.depth - 5;

const decoder = new TextDecoder();

export class JsonReader extends Cursor {
  /** Writes past the end are ignored, so the length only has to be checked once. */
  #text = new Uint8Array(LIMITS.text);
  #length = 0;
  /**
   * The offset of each property name in the document.
   * @type {number[]}
   */
  #names = [];

  /**
   * Reads the array at an offset, and returns a line of JSON for each item. Returns null if it gives up.
   * @param {number} at
   */
  readLines(at) {
    this.at = at + 1;
    this.#length = 0;

    for (let index = 0, count = this.number(); index < count; index++) {
      this.#names[index] = this.at;
      const header = this.number();
      this.at += (header >>> 1) << (header & 1);
    }

    if (this.bytes[this.at++] !== ARRAY || !this.#items(LINE_BREAK, 0)) return null;
    return this.#length < LIMITS.text ? decoder.decode(this.#text.subarray(0, this.#length)) : null;
  }

  /** @param {number} byte */
  #put(byte) {
    this.#text[this.#length++] = byte;
    return true;
  }

  /** @param {string} ascii */
  #write(ascii) {
    for (let i = 0; i < ascii.length; i++) this.#put(ascii.charCodeAt(i));
    return true;
  }

  /**
   * This and the methods below return false to give up.
   * @param {number} depth
   * @returns {boolean}
   */
  #value(depth) {
    switch (this.bytes[this.at++]) {
      case NULL:
        return this.#write("null");
      case FALSE:
        return this.#write("false");
      case TRUE:
        return this.#write("true");
      case UNDEFINED:
        return this.#write('{"$type":"undefined"}');
      case INTEGER: {
        const integer = this.integer();
        return integer >= 0 && integer <= 9 ? this.#put(ZERO + integer) : this.#write(String(integer));
      }
      case FLOAT: {
        const float = this.float();
        // JSON would lose the sign of -0.
        return (
          !Object.is(float, -0) && this.#write(Number.isFinite(float) ? `${float}` : `{"$type":"${float}"}`)
        );
      }
      case STRING:
        return this.#string();
      case OBJECT:
        return depth < MAX_DEPTH && this.#put(OPEN_OBJECT) && this.#fields(depth) && this.#put(CLOSE_OBJECT);
      case ARRAY:
        return (
          depth < MAX_DEPTH && this.#put(OPEN_ARRAY) && this.#items(COMMA, depth) && this.#put(CLOSE_ARRAY)
        );
      default:
        return false;
    }
  }

  /** Copies a string, unless it needs escaping or isn't ASCII. */
  #string() {
    const header = this.number();
    if (header & 1) return false;

    const { bytes } = this;
    const text = this.#text;
    const end = this.at + (header >>> 1);
    let length = this.#length;
    text[length++] = QUOTE;
    for (let at = this.at; at < end; at++) {
      const byte = bytes[at];
      if (byte < SPACE || byte > TILDE || byte === QUOTE || byte === BACKSLASH) return false;
      text[length++] = byte;
    }

    this.at = end;
    this.#length = length;
    return this.#put(QUOTE);
  }

  /**
   * @param {number} separator
   * @param {number} depth
   */
  #items(separator, depth) {
    for (let index = 0, count = this.number(); index < count; index++) {
      if (index > 0) this.#put(separator);
      // The format doesn't distinguish `undefined` from a hole.
      if (this.bytes[this.at] === UNDEFINED || !this.#value(depth + 1)) return false;
    }
    return true;
  }

  /** @param {number} depth */
  #fields(depth) {
    // JavaScript lists integer keys first and in ascending order, but the document has them in order of creation.
    let lastInteger = -1;
    for (let index = 0, count = this.number(); index < count; index++) {
      if (index > 0) this.#put(COMMA);

      const atom = this.number();
      const isInteger = (atom & 1) === 1;
      if (isInteger && atom >>> 1 <= lastInteger) return false;
      lastInteger = isInteger ? atom >>> 1 : Number.POSITIVE_INFINITY;

      const hasKey = isInteger ? this.#write(`"${lastInteger}"`) : this.#name(this.#names[(atom >>> 1) - 1]);
      if (!(hasKey && this.#put(COLON) && this.#value(depth + 1))) return false;
    }
    return true;
  }

  /** @param {number} offset */
  #name(offset) {
    const { at, bytes } = this;
    const first = bytes[offset + 1];
    // A large integer is stored as a name, but is ordered like the small ones.
    if (first >= ZERO && first <= NINE && bytes[offset] >>> 1 >= 10) return false;
    if (first === TAG.charCodeAt(0) && this.#isAt(offset, TAG)) return this.#write('"$type"');
    if (first === DOLLAR && !this.#isAt(offset, "$store") && !this.#isAt(offset, "$applied")) return false;

    this.at = offset;
    const isCopied = this.#string();
    this.at = at;
    return isCopied;
  }

  /**
   * Whether the document has a short ASCII string at an offset.
   * @param {number} offset
   * @param {string} ascii
   */
  #isAt(offset, ascii) {
    const { bytes } = this;
    let matched = 0;
    while (matched < ascii.length && bytes[offset + 1 + matched] === ascii.charCodeAt(matched)) matched++;
    return matched === ascii.length && bytes[offset] === ascii.length << 1;
  }
}
