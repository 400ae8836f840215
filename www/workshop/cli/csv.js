// Writes the spreadsheet behind `--csv`, a row at a time. Names and messages come from students, so no cell may
// be run as a formula.

import { appendFileSync, existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { describe } from "./text.js";

/** @import { Report } from "./text.js" */

/** Without this mark, Excel reads the file in the system's legacy encoding, which garbles accents. */
const BYTE_ORDER_MARK = "\uFEFF";
/** Matches what spreadsheets take for a formula, including the full-width signs that East Asian versions accept. */
const FORMULA = /^\s*[=+\-@＝＋－＠]/;
/** Matches a formula that would start a cell if the file were split at semicolons, as much of Europe does. */
const FORMULA_AFTER_SEMICOLON = /;(?=[\s"]*[=+\-@＝＋－＠])/g;

/** @type {Record<string, (report: Report) => string | number>} */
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
};

/**
 * Creates a CSV file with its header, and returns a function that adds a report to it. Throws if the file has
 * anything other than earlier results.
 * @param {string} file
 * @param {boolean} hasHighest
 * @returns {(report: Report) => void}
 */
export function createCsv(file, hasHighest) {
  if (existsSync(file) && !isReplaceable(file))
    throw new Error(
      `--csv ${file}: this file doesn't have the header that --csv writes, so it won't be overwritten; choose another name`,
    );

  const names = columnNames(hasHighest);
  writeFileSync(file, BYTE_ORDER_MARK + row(names));
  return (report) => appendFileSync(file, row(names.map((name) => COLUMNS[name](report))));
}

/** @param {boolean} hasHighest */
const columnNames = (hasHighest) => Object.keys(COLUMNS).filter((name) => hasHighest || name !== "highest");

/**
 * Whether a file is empty or starts with exactly this command's header. A teacher's own column changes the header.
 * @param {string} file
 */
function isReplaceable(file) {
  if (!statSync(file).isFile()) return false;

  const text = readFileSync(file, "utf8");
  const [header] = text.replace(BYTE_ORDER_MARK, "").split(/[\r\n]/, 1);
  return text === "" || [true, false].some((hasHighest) => header === columnNames(hasHighest).join(","));
}

/** @param {(string | number)[]} values */
const row = (values) => `${values.map(cell).join(",")}\r\n`;

/** @param {string | number} value */
function cell(value) {
  const line = String(value)
    .replace(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ")
    .replace(FORMULA_AFTER_SEMICOLON, ";'");
  const text = FORMULA.test(line) ? `'${line}` : line;
  return /[",;]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
