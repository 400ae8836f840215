// Turns whatever a program throws into a message and a line. Some failures must end the event even if the
// program catches them, because carrying on would take too long or depend on earlier events.

/** @import { Limits } from "../limits.js" */
/** @import { Failure } from "./runtime.js" */

export class Failures {
  /**
   * @param {Limits} limits
   * @param {string} file The program's name in stack traces.
   */
  constructor(limits, file) {
    this.limits = limits;
    this.frame = new RegExp(`${file}:(\\d+)`, "g");
    /** QuickJS throws these when it runs out of stack or memory. */
    this.InternalError = /** @type {any} */ (globalThis).InternalError ?? RangeError;
    /**
     * The value that was last thrown on purpose. Values other than errors have no stack trace.
     * @type {{ line: number, value: unknown } | null}
     */
    this.last = null;
    /**
     * The exception that ends the event, whether or not the program catches it.
     * @type {{ error: unknown } | null}
     */
    this.fatal = null;
  }

  /**
   * @template T
   * @param {number} line
   * @param {T} value
   */
  thrown(line, value) {
    this.last = { line, value };
    return value;
  }

  /**
   * @param {unknown} error
   * @returns {never}
   */
  stop(error) {
    this.fatal ??= { error };
    throw this.fatal.error;
  }

  /** @param {number} line */
  outOfFuel(line) {
    const message = `This event didn't finish within ${this.limits.fuel} loop iterations and calls.`;
    this.stop(this.fatal?.error ?? this.thrown(line, new Error(`${message} Is there an endless loop?`)));
  }

  /**
   * Inspects an exception before one of the program's `catch` or `finally` blocks sees it.
   * @param {unknown} error
   */
  caught(error) {
    if (this.isOutOfMemory(error)) this.fatal ??= { error };
    return error;
  }

  /** Throws the fatal exception if the program has caught one. */
  check() {
    if (this.fatal) throw this.fatal.error;
  }

  /** @param {any} error */
  isOutOfMemory(error) {
    // QuickJS throws null if there isn't even room for an error.
    if (error === null) return this.last?.value !== null;
    return error instanceof this.InternalError && /memory|too long/.test(error.message);
  }

  /**
   * Returns the program's lines in an error's stack trace, innermost first.
   * @param {unknown} error
   */
  linesOf(error) {
    const stack = error instanceof Error && typeof error.stack === "string" ? error.stack : "";
    return [...stack.matchAll(this.frame)].map((match) => Number(match[1]));
  }

  /**
   * Describes the exception that ended an event, and forgets it.
   * @param {unknown} exception
   * @param {boolean} [isInHandler] false at the top level, whose callers are generated code
   * @returns {Failure}
   */
  describe(exception, isInHandler = false) {
    const { fatal, last } = this;
    const error = fatal ? fatal.error : exception;
    const isOutOfMemory = this.isOutOfMemory(error);

    const lines = this.linesOf(error);
    let caller = isInHandler && !fatal ? lines.find((one) => one !== lines[0]) : undefined;
    let line = lines[0] ?? (last && Object.is(last.value, error) ? last.line : 0);
    let message = isOutOfMemory ? "" : this.messageOf(error);

    if (error instanceof this.InternalError && message.includes("stack")) {
      // The innermost frame depends on the size of the runtime's own frames, so name a line of the cycle.
      const cycle = lines.filter((one, index) => lines.indexOf(one) < index - 1);
      if (cycle.length > 0) line = Math.min(...cycle);
      caller = undefined;
      message = "Too many nested calls. Is there an endless recursion?";
    }

    this.fatal = null;
    this.last = null;
    const isFatal = fatal !== null || isOutOfMemory;
    return { line, caller: caller ?? 0, message: message.slice(0, 500), isFatal, isOutOfMemory };
  }

  /** @param {unknown} error */
  messageOf(error) {
    try {
      if (!(error instanceof Error)) {
        return `The program threw ${typeof error === "object" ? JSON.stringify(error) : String(error)}`;
      }

      const message = String(error.message) || String(error.name);
      if (!(error instanceof TypeError && /read-only|not extensible|could not delete/.test(message)))
        return message;
      return (
        `${message}. \`servers\`, \`others\`, built-ins, functions, classes and objects inside closures ` +
        "can't change after the server has started. Keep state in a top-level variable, or make a copy."
      );
    } catch {
      return "The program threw a value that can't be shown";
    }
  }
}
