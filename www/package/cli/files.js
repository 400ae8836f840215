// Reads scenarios and programs, however an editor or operating system has saved them.

import { existsSync, readFileSync, statSync } from "node:fs";
import { decodeText } from "../../views/panel/editor/decode-text.js";

const REASONS = {
  ENOENT: "no such file",
  EISDIR: "this is a folder, not a file",
  EACCES: "permission denied",
};

/** An error in a file. A line or column of 0 means unknown. */
export class FileError extends Error {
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
  } catch ({ code, message }) {
    const [, line = 0, column = 0, reason = message] = /^(\d+):(\d+): (.*)/.exec(message) ?? [];
    throw new FileError(file, {
      line: Number(line),
      column: Number(column),
      message: REASONS[code] ?? reason,
    });
  }
}

/**
 * Reads a program. Line endings are normalised, so that its link is the same on every operating system.
 * @param {string} file
 */
export const readSource = (file) => read(file).replace(/\r+\n?/g, "\n");
