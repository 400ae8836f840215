// Reads scenarios and programs, however an editor or operating system has saved them, and keeps outputs from
// replacing them.

import { chmodSync, existsSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { decodeText } from "../../views/panel/editor/decode-text.js";
import { UserError } from "./user-error.js";

const REASONS = {
  ENOENT: "no such file",
  EISDIR: "this is a folder, not a file",
  EACCES: "permission denied",
};

/** An error in a file. A line or column of 0 means unknown. */
export class FileError extends UserError {
  /**
   * @param {string} file
   * @param {{ line: number, column: number, message: string }} mistake
   */
  constructor(file, mistake) {
    super(`${location(file, mistake)}: ${mistake.message}`);
    this.mistake = mistake;
  }
}

/**
 * Formats a position as `FILE:LINE:COLUMN`, leaving out the parts that are unknown.
 * @param {string} file
 * @param {{ line: number, column: number }} position
 */
export const location = (file, { line, column }) => [file, line, line && column].filter(Boolean).join(":");

/** @param {string} file */
export const isFolder = (file) => existsSync(file) && statSync(file).isDirectory();

/** @param {string} file */
export function read(file) {
  try {
    return decodeText(readFileSync(file));
  } catch ({ code, message, mistake }) {
    throw new FileError(file, mistake ?? { line: 0, column: 0, message: REASONS[code] ?? message });
  }
}

/**
 * Reads a program. Line endings are normalised, so that its link is the same on every operating system.
 * @param {string} file
 */
export const readSource = (file) => read(file).replace(/\r+\n?/g, "\n");

/**
 * Writes a file in one step, so that an interruption leaves either the old text or the new one. It keeps the file's
 * permissions, and never writes through a link.
 * @param {string} file
 * @param {string} text
 */
export function replaceFile(file, text) {
  const temporary = path.join(path.dirname(file), `.${crypto.randomUUID()}.tmp`);
  const mode = statSync(file, { throwIfNoEntry: false })?.mode;
  try {
    writeFileSync(temporary, text, { flush: true, mode });
    if (mode !== undefined) chmodSync(temporary, mode); // the umask may have narrowed it
    renameSync(temporary, file);
  } finally {
    rmSync(temporary, { force: true });
  }
}

/**
 * Throws if an output file is one of the command's other files, however the paths are spelled.
 * @param {string} output
 * @param {string[]} others
 */
export function refuseSameFile(output, others) {
  const identity = identityOf(output);
  if (others.some((other) => identityOf(other) === identity))
    throw new UserError(`${output}: the command also reads this file, so choose another name`);
}

/**
 * Returns a string that is the same for every path to a file, through links or in another case.
 * @param {string} file
 */
function identityOf(file) {
  if (!existsSync(file)) return path.resolve(file);
  const { dev, ino } = statSync(file, { bigint: true });
  return `${dev}:${ino}`;
}
