// The error that reports a mistake in a user's program, as opposed to a fault in the playground.

/** @import { Mistake } from "./types" */

/** @implements {Mistake} */
export class ProgramError extends Error {
  /**
   * @param {string} message
   * @param {number} [line] Counts from 1, and 0 means unknown.
   * @param {number} [column] Counts from 1, and 0 means unknown.
   */
  constructor(message, line = 0, column = 0) {
    super(message);
    this.name = "ProgramError";
    this.line = line;
    this.column = column;
  }
}
