// Records what a program does during one event: the lines that run, the state after each one, and console
// output. The search never uses this, and only the event on the screen is run again with it.

/** @import { Mistake } from "../types" */
/** @import { Runtime } from "./runtime.js" */

/**
 * @typedef {object} Trace
 * @property {number[]} lines
 * @property {{ line: number, values: ({ text: string } | { json: string })[] }[]} output
 * @property {Mistake[]} warnings
 */

export class Tracer {
  /** @param {Runtime} runtime */
  constructor(runtime) {
    this.runtime = runtime;
    /** The line that is running, or 0 before the first statement. */
    this.line = 0;
    /** @type {Set<number>} */
    this.lines = new Set();
    /** @type {Trace["output"]} */
    this.output = [];
    /** @type {Mistake[]} */
    this.warnings = [];
    /** Limits the time spent on snapshots in a long event. Each one costs its length in characters. */
    this.budget = 1_000_000;
    /**
     * The message that is being handled.
     * @type {{ kind: string, message: object } | null}
     */
    this.received = null;
  }

  /**
   * @param {string} kind
   * @param {any} message
   */
  receive(kind, message) {
    if (Object(message) === message) this.received = { kind, message };
  }

  /**
   * Returns an object whose fields are about to be read. Warns if it's the message, and lacks one of them.
   * @param {unknown} object
   * @param {number} line
   * @param {string[]} names
   * @returns {unknown}
   */
  checkFields(object, line, names) {
    if (!this.received || object !== this.received.message) return object;

    const { kind, message } = this.received;
    for (const name of names.filter((one) => !(one in message))) {
      const fields = Object.keys(message).slice(0, 10);
      const has =
        fields.length > 0 ? `It has ${fields.map((field) => `\`${field}\``).join(", ")}.` : "It's empty.";
      this.warn(line, `This ${kind} message has no field \`${name}\`. ${has}`);
    }
    return object;
  }

  /**
   * Checks the fields that a function destructures from its first parameter, if the function is the handler.
   * @param {number} caller the line that called the function, which is 0 for the handler
   * @param {number} line
   * @param {string[]} names
   */
  checkParameter(caller, line, names) {
    if (caller === 0) this.checkFields(this.received?.message, line, names);
  }

  /**
   * Reports the state as the current line leaves it, and moves to another line.
   * @param {number} line
   */
  moveTo(line) {
    if (line === this.line) return;
    if (this.budget > 0 && !this.runtime.isBooting) {
      try {
        this.budget -= 200 + this.runtime.saveState(this.line);
      } catch {
        // The state only has to be valid at the end of the event.
        this.budget -= 20_000;
      }
    }

    this.line = line;
    if (line > 0) this.lines.add(line);
  }

  /** @param {unknown[]} values */
  log(values) {
    const { outputLines } = this.runtime.limits;
    const { line, output } = this;
    if (output.length < outputLines) {
      output.push({ line, values: values.slice(0, 20).map((value) => this.describe(value)) });
    } else if (output.length === outputLines) {
      output.push({ line, values: [{ text: `… (only the first ${outputLines} lines are shown)` }] });
    }
  }

  /** @param {unknown} value */
  describe(value) {
    const { outputLength } = this.runtime.limits;
    if (typeof value === "function") return { text: "function" };
    if (Object(value) !== value || value instanceof Error)
      return { text: String(value).slice(0, outputLength + 1) };

    try {
      const json = this.runtime.encodeMessage(value);
      return json.length > 20 * outputLength ? { text: json.slice(0, outputLength + 1) } : { json };
    } catch {
      return { text: this.runtime.effects.show(value) };
    }
  }

  /**
   * @param {number} line
   * @param {string} message
   */
  warn(line, message) {
    const isNew = this.warnings.every((known) => known.line !== line || known.message !== message);
    if (isNew && this.warnings.length < 20) this.warnings.push({ line, column: 0, message });
  }

  /** @returns {Trace} */
  finish() {
    return { lines: [...this.lines], output: this.output, warnings: this.warnings };
  }
}
