// The file behind `--resume`, which records each grade as soon as it's known, so that another run can skip
// those programs. It has a header line, and then a line of JSON for each grade.

import { createHash } from "node:crypto";
import { appendFileSync, existsSync, readFileSync } from "node:fs";

/** @import { Grade, Settings } from "./grade.js" */

const HEADER = '{"journal":"consensus-playground attack"}';

export class Journal {
  /** @type {Map<string, Grade>} */
  #grades = new Map();

  /**
   * Opens or creates a journal. Throws if the file is something else.
   * @param {string} file
   * @param {Settings} settings
   * @param {string} version the package's, because another may try other schedules
   */
  constructor(file, settings, version) {
    this.file = file;
    this.conditions = JSON.stringify([version, settings]);

    const [header, ...lines] = (existsSync(file) ? readFileSync(file, "utf8") : "").split(/\r?\n/);
    const isNew = header === "" && lines.length === 0;
    if (!isNew && header !== HEADER)
      throw new Error(`--resume ${file}: this file wasn't written by --resume, so choose another name`);

    for (const line of lines) {
      try {
        const { key, grade } = JSON.parse(line);
        this.#grades.set(key, grade);
      } catch {
        // The run was killed while it wrote this line, so that program is attacked again.
      }
    }

    appendFileSync(file, isNew ? HEADER : "");
  }

  /**
   * Returns the recorded grade for exactly this program and these settings, if there is one.
   * @param {string} source
   */
  find(source) {
    return this.#grades.get(this.#keyOf(source));
  }

  /**
   * Records a pass or a failure. Other verdicts are quick to repeat, or may be due to an overloaded machine.
   * @param {string} source
   * @param {Grade} grade
   */
  record(source, grade) {
    if (grade.verdict !== "passed" && grade.verdict !== "broken") return;
    const key = this.#keyOf(source);
    this.#grades.set(key, grade);
    appendFileSync(this.file, `\n${JSON.stringify({ key, grade })}`);
  }

  /** @param {string} source */
  #keyOf(source) {
    return createHash("sha256").update(this.conditions).update(source).digest("hex");
  }
}
