// Reads scenarios and programs, however an editor or operating system has saved them.

import { readFileSync } from "node:fs";
import path from "node:path";
import { decodeText } from "../../views/panel/editor/decode-text.js";
import { STAGES } from "../../workshop/program/stages.js";

/** @import { Program } from "../../workshop/program/types" */

export const STAGE_KEYS = STAGES.map(({ key }) => key);

const REASONS = {
  ENOENT: "no such file",
  EISDIR: "this is a folder, not a file",
  EACCES: "permission denied",
};

/** An error in a file. A line or column of 0 means unknown. */
export class FileError extends Error {
  /**
   * @param {string} file
   * @param {import("../../workshop/program/types").Mistake} mistake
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

/**
 * Returns the program that a scenario names in its `# program PATH STAGE` line, or null if the scenario uses
 * a built-in protocol.
 * @param {string} file the scenario's path
 * @param {string} text
 * @returns {{ file: string, program: Program } | null}
 */
export function programOf(file, text) {
  const lines = text.split(/\r\n?|\n/).map((line) => line.trim());
  const header = lines.findIndex((line) => /^protocol\s+program\s*($|#|\/\/)/.test(line));
  if (header < 0) return null;
  const comment = new RegExp(`^#\\s*program\\s+(\\S|\\S.*\\S)\\s+(${STAGE_KEYS.join("|")})$`);
  const [, relative, stage] = lines.map((line) => comment.exec(line)).find(Boolean) ?? [];
  if (!relative) {
    const message = `name the program in a line \`# program PATH STAGE\`, where STAGE is one of ${STAGE_KEYS.join(", ")}`;
    throw new FileError(file, { line: header + 1, column: 1, message });
  }
  const named = path.isAbsolute(relative) ? relative : path.join(path.dirname(file), relative);
  return { file: named, program: { source: readSource(named), stage } };
}
