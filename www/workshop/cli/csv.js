// Reads and writes the spreadsheet behind `--csv`. A new file grows a row at a time, and one with earlier results is
// updated in one step at the end. Names and messages come from students, so no cell may be run as a formula.

import {
  accessSync,
  appendFileSync,
  constants,
  existsSync,
  realpathSync,
  statSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { read, replaceFile } from "../../package/cli/files.js";
import { commandOf, differenceOf, recordsCommand } from "./assignment.js";
import { merged, textOf } from "./rows.js";
import { describe } from "./text.js";

/** @import { Settings } from "./grade.js" */
/** @import { Result, Row } from "./rows.js" */
/** @import { Report } from "./text.js" */

/** Without this mark, Excel reads the file in the system's legacy encoding, which garbles accents. */
const BYTE_ORDER_MARK = "\uFEFF";
/** Matches what spreadsheets take for a formula, including the full-width signs that East Asian versions accept. */
const FORMULA = /^\s*[=+\-@＝＋－＠]/;
/** Matches a formula that would start a cell if the file were split at semicolons, as much of Europe does. */
const FORMULA_AFTER_SEMICOLON = /;(?=[\s"]*[=+\-@＝＋－＠])/g;
/** Matches a cell, quoted or not, and the comma or line break after it. */
const CELL = /((?:"[^"]*")+|[^,\r\n]*)(,|\r*\n|\r|$)/g;

/** @type {Record<string, (report: Report, settings: Settings) => string | number>} */
const COLUMNS = {
  name: ({ name }) => name,
  verdict: ({ verdict }) => verdict,
  highest: ({ highest, verdict }) => highest ?? (verdict === "unfinished" ? "" : "none"),
  stage: ({ stage }) => stage,
  schedules: ({ schedules }) => schedules,
  invariant: ({ failure }) => failure?.name ?? "",
  line: ({ failure, mistake }) => (failure ?? mistake)?.line || "",
  details: describe,
  warnings: ({ warnings }) => warnings.map(({ message }) => message).join(" "),
  link: ({ link }) => link ?? "",
  provisional: ({ provisional }) => (provisional ? "yes" : ""),
  command: (_, settings) => commandOf(settings),
};

/** The spreadsheet of one run of `attack`. */
export class Spreadsheet {
  /** @type {Result[]} */
  #results = [];

  /**
   * Creates the file, unless it has earlier results for these settings. Throws if it has anything else, or can't be written.
   * @param {string} file
   * @param {Settings} settings
   */
  constructor(file, settings) {
    this.file = file;
    this.settings = settings;
    this.columns = columnNames(settings.findsHighest);
    /** True if the file has earlier results, and so only changes in `update`. */
    this.hasEarlier = readRows(file, settings).length > 0;

    if (this.hasEarlier) {
      appendFileSync(file, ""); // fails before any grading if the file is read-only, or locked by Excel
      accessSync(path.dirname(realpathSync(file)), constants.W_OK);
    } else writeFileSync(file, BYTE_ORDER_MARK + csvText(this.columns, []));
  }

  /**
   * @param {Report} report
   * @param {Result["submission"] & { folder?: string }} submission
   */
  add(report, submission) {
    const row = Object.fromEntries(
      this.columns.map((name) => [name, cell(COLUMNS[name](report, this.settings))]),
    );
    const folder = submission.folder && cell(path.normalize(submission.folder));
    if (this.hasEarlier) this.#results.push({ row, folder, submission });
    else appendFileSync(this.file, csvLine(this.columns, row));
  }

  /** Merges this run's results into the earlier ones. Returns the numbers of rows affected, and what the teacher should check. */
  update() {
    // Grading can take hours, so the file may have been edited since it was opened.
    const earlier = readRows(this.file, this.settings);
    const { rows, added, warnings } = merged(earlier, this.#results);
    const target = existsSync(this.file) ? realpathSync(this.file) : this.file;
    replaceFile(target, BYTE_ORDER_MARK + csvText(this.columns, rows));

    const kept = earlier.filter((row) => rows.includes(row));
    if (!kept.every(recordsCommand))
      warnings.push("some earlier rows don't record their command, so check that they had the same options");
    return { added, replaced: earlier.length - kept.length, kept: kept.length, warnings };
  }
}

/** @param {boolean} hasHighest */
const columnNames = (hasHighest) => Object.keys(COLUMNS).filter((name) => hasHighest || name !== "highest");

/**
 * Returns the results in a file, if it exists. Throws unless it's empty, or has exactly this command's header and only
 * results for these settings. A teacher's own column changes the header.
 * @param {string} file
 * @param {Settings} settings
 * @returns {Row[]}
 */
function readRows(file, settings) {
  if (!existsSync(file)) return [];
  /** @param {string} reason */
  const refusal = (reason) =>
    new Error(`--csv ${file}: ${reason}, so it won't be overwritten; choose another name`);

  if (!statSync(file).isFile()) throw refusal("this isn't a regular file");

  const [header, ...records] = recordsOf(read(file));
  if (!header) return [];
  const columns = header.map(textOf);
  // Older files don't have the last column.
  const headers = [true, false].map(columnNames).flatMap((names) => [names, names.slice(0, -1)]);
  if (!headers.some((names) => columns.join("\n") === names.join("\n")))
    throw refusal("this file doesn't start with the comma-separated header that --csv writes");

  const odd = records.findIndex((cells) => cells.length !== columns.length && !isBlank(cells));
  if (odd >= 0) throw refusal(`row ${odd + 2} of this file doesn't have ${columns.length} cells`);

  const rows = records
    .filter((cells) => !isBlank(cells))
    .map((cells) => Object.fromEntries(columns.map((name, n) => [name, cells[n]])));

  for (const row of rows) {
    const difference = differenceOf(row, settings);
    if (difference)
      throw new Error(
        `--csv ${file}: ${textOf(row.name)} was graded ${difference}, so this file is for another assignment; ` +
          "use the same options, or choose another name",
      );
  }
  return rows;
}

/** @param {string[]} cells */
const isBlank = (cells) => cells.every((cell) => textOf(cell).trim() === "");

/**
 * Splits CSV into records. The cells keep their quotes, so that they can be written back unchanged.
 * @param {string} text
 */
function recordsOf(text) {
  /** @type {string[][]} */
  const records = [];
  let isNewRecord = true;
  for (const [, cell, end] of text.matchAll(CELL)) {
    if (isNewRecord && !cell && !end) break;
    if (isNewRecord) records.push([]);
    records[records.length - 1].push(cell);
    isNewRecord = end !== ",";
  }
  return records;
}

/**
 * @param {string[]} columns
 * @param {Row[]} rows
 */
const csvText = (columns, rows) =>
  `${columns.join(",")}\r\n${rows.map((row) => csvLine(columns, row)).join("")}`;

/**
 * @param {string[]} columns
 * @param {Row} row
 */
const csvLine = (columns, row) => `${columns.map((name) => row[name] ?? "").join(",")}\r\n`;

/** @param {string | number} value */
function cell(value) {
  const line = String(value)
    .replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ")
    .replace(FORMULA_AFTER_SEMICOLON, ";'");
  const text = FORMULA.test(line) ? `'${line}` : line;
  return /[",;]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
