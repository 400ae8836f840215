// Error types for the engine, and helpers that distinguish an engine crash from a failed call.

/**
 * Thrown when the engine has crashed. The instance must not be used again. If the user's program is at fault,
 * `cause` is the error to report for it.
 */
export class EngineDied extends Error {
  /**
   * @param {string} why
   * @param {boolean} [isCausedByCall] true if this call caused the crash, rather than another one
   */
  constructor(why, isCausedByCall = false) {
    super(why);
    this.isCausedByCall = isCausedByCall;
  }
}

/** Thrown when opening a run is cancelled in favour of a newer one. */
export class Superseded extends Error {}

/**
 * True if an error means that the whole engine has crashed, not just that one call failed.
 * @param {unknown} error
 */
export function isFatal(error) {
  return error instanceof WebAssembly.RuntimeError || error instanceof RangeError;
}

/** The message for an engine crash. A panic in WebAssembly carries no message of its own. */
const CRASH_MESSAGE = "it ran out of memory or hit an internal error";

/** @param {unknown} error */
export function messageOf(error) {
  if (isFatal(error)) return CRASH_MESSAGE;
  return error instanceof Error ? error.message : String(error);
}
