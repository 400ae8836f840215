// The key-value store that programs replicate. It must behave exactly like `Op::run` in
// crates/core/protocol/src/state_machine.rs, because the checker compares the two.

/** @import { Limits } from "../limits.js" */

/**
 * @typedef {{ client: string, seq: number, op: string, key: string, old?: string, value?: string }} Command
 */

export class Store {
  /** @param {Limits} limits */
  constructor(limits) {
    this.limits = limits;
    /** @type {Record<string, string>} */
    this.values = {};
    /** The last index that was applied. */
    this.applied = 0;
    this.reasons = {
      long: "the value would be too long",
      large: "the number would be too large",
      text: "the value is not a number",
    };
  }

  /**
   * Returns a copy of a command without any fields that the program added, or null if it isn't a command.
   * @param {any} command
   * @returns {Command | null}
   */
  normalise(command) {
    if (typeof command !== "object" || command === null) return null;
    const { client, seq, op, key, old, value } = command;
    if (typeof client !== "string" || !/^c([1-9]|1[0-2])$/.test(client)) return null;
    if (typeof seq !== "number" || seq !== seq >>> 0 || typeof key !== "string") return null;

    if (op === "get" || op === "incr") return { client, seq, op, key };
    if (typeof value !== "string") return null;
    if (op === "set" || op === "append") return { client, seq, op, key, value };
    return op === "cas" && typeof old === "string" ? { client, seq, op, key, old, value } : null;
  }

  /** @param {string} key */
  read(key) {
    return Object.hasOwn(this.values, key) ? this.values[key] : null;
  }

  /**
   * Executes a command and returns its result.
   * @param {Command} command
   */
  run({ op, key, old, value = "" }) {
    const current = this.read(key);
    if (op === "get") return current;
    if (op === "incr") return this.increment(key, current ?? "0");
    if (op === "cas" && current !== old) return { found: current };

    const next = op === "append" ? (current ?? "") + value : value;
    if (op === "append" && this.isTooLong(next)) return { error: this.reasons.long };
    this.values[key] = next;
    return "ok";
  }

  /**
   * Counters are signed 64-bit integers. A result that a number can't hold exactly is returned as a BigInt.
   * @param {string} key
   * @param {string} current
   */
  increment(key, current) {
    const number = /^[-+]?\d+$/.test(current) ? BigInt(current) : null;
    if (number === null || number !== BigInt.asIntN(64, number)) return { error: this.reasons.text };

    const next = number + 1n;
    if (next !== BigInt.asIntN(64, next)) return { error: this.reasons.large };
    this.values[key] = String(next);
    return Number.isSafeInteger(Number(next)) ? Number(next) : next;
  }

  /**
   * Whether a value exceeds the limit when it is encoded as UTF-8.
   * @param {string} text
   */
  isTooLong(text) {
    if (text.length * 3 <= this.limits.value) return false;
    return encodeURIComponent(text).replace(/%../g, "%").length > this.limits.value;
  }

  /**
   * Returns a result as JSON, or null if the operation can't have such a result.
   * @param {string} op
   * @param {any} result
   */
  resultText(op, result) {
    const isValue = (/** @type {unknown} */ value) => value === null || typeof value === "string";
    if (op === "get") return isValue(result) ? JSON.stringify(result) : null;
    if (op === "incr" && (Number.isSafeInteger(result) || typeof result === "bigint")) return String(result);
    if (op !== "incr" && result === "ok") return '"ok"';

    const { found, error } = result ?? {};
    if (op === "cas") return isValue(found) ? JSON.stringify({ found }) : null;
    return op !== "set" && Object.values(this.reasons).includes(error) ? JSON.stringify({ error }) : null;
  }
}
