// The error that reports a mistake in a user's program, as opposed to a fault in the playground.

/** @import { Mistake } from "./types" */

/** @implements {Mistake} */
export class ProgramError extends Error {
  /** @param {{ message: string, line?: number, column?: number }} mistake */
  constructor({ message, line = 0, column = 0 }) {
    super(message);
    this.name = "ProgramError";
    this.line = line;
    this.column = column;
  }
}
