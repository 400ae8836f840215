// Decides which of a spreadsheet's earlier rows a new result replaces. In doubt, both stay.

import path from "node:path";
import { decodeProgramLink } from "../program/link.js";

/**
 * A row's cells by column, as they are written in the file.
 * @typedef {Record<string, string>} Row
 */

/**
 * @typedef {object} Result
 * @property {Row} row
 * @property {string} [folder] the student's folder, written as a cell
 * @property {Pick<import("./submissions.js").Submission, "source" | "isUnnamed">} submission
 */

/**
 * Returns a cell's text without its quotes.
 * @param {string} cell
 */
export const textOf = (cell) => (/^".*"$/s.test(cell) ? cell.slice(1, -1).replaceAll('""', '"') : cell);

/** @param {Row} row */
const nameOf = (row) => textOf(row.name).normalize();

/**
 * Returns the path in a cell with a separator at its end, so that it's a prefix of every path inside it.
 * @param {string} cell
 */
const pathOf = (cell) => path.join(textOf(cell).normalize(), path.sep);

/** @param {Row} row */
const hasGrade = (row) => textOf(row.verdict) !== "invalid";

/**
 * Returns the earlier rows in their order, each replaced by any new result for the same student, and then the other
 * results. Also returns how many of those there are, and a warning about each row that unexpectedly stays.
 * @param {Row[]} earlier
 * @param {Result[]} results
 */
export function merged(earlier, results) {
  const earlierByName = Map.groupBy(earlier, nameOf);
  const resultsByName = Map.groupBy(results, ({ row }) => nameOf(row));
  const paths = earlier.map(({ name }) => pathOf(name));
  /** @type {Map<Row, Row[]>} */
  const replacements = new Map();
  const added = [];
  const warnings = [];

  for (const result of results) {
    const { row, folder, submission } = result;
    const namesakes = earlierByName.get(nameOf(row)) ?? [];
    const isIdentified =
      !submission.isUnnamed && namesakes.length === 1 && resultsByName.get(nameOf(row))?.length === 1;
    const namesake = namesakes.find(
      (old) => !replacements.has(old) && (isIdentified || isSameWork(old, result)),
    );

    const sharesFolder = folderTest(result);
    const inFolder = earlier.filter(
      (old, n) => !replacements.has(old) && (old === namesake || sharesFolder(old, paths[n])),
    );
    // A folder with several grades may have held a whole class.
    const isOneStudent = inFolder.filter(hasGrade).length <= 1;
    if (!isOneStudent)
      warnings.push(
        `several rows for ${textOf(folder ?? row.name)} have a grade; if it's one student, delete the outdated ones`,
      );
    const own = inFolder.filter((old) => isOneStudent || old === namesake);

    // A missing program replaces nothing, because a list of late submissions may name the whole class.
    if (own.length === 0) added.push(row);
    else if (submission.source === undefined) warnings.push(...own.map(keptWarning));
    else for (const old of own) replacements.set(old, old === own[0] ? [row] : []);
  }

  const rows = [...earlier.flatMap((old) => replacements.get(old) ?? [old]), ...added];
  return { rows, added: added.length, warnings };
}

/**
 * Returns a function that says whether an earlier row is about the same student's folder as a result. A folder's row is
 * named after the file that was graded, or after the folder if there was none to grade.
 * @param {Result} result
 * @returns {(old: Row, oldPath: string) => boolean}
 */
function folderTest({ row, folder }) {
  const own = pathOf(folder ?? row.name);
  if (folder) return (_, oldPath) => oldPath.startsWith(own);
  return (old, oldPath) => oldPath !== own && own.startsWith(oldPath) && !hasGrade(old);
}

/** @param {Row} old */
const keptWarning = (old) =>
  `${nameOf(old)} keeps the earlier result (${textOf(old.verdict)}), because the new submission is missing or unreadable`;

/**
 * Whether an earlier row is about the same program as a result or, if it has no link, says the same.
 * @param {Row} old
 * @param {Result} result
 */
function isSameWork(old, { row, submission }) {
  try {
    return decodeProgramLink(textOf(old.link)).source === submission.source;
  } catch {
    return Object.keys(row).every(
      (column) => column === "command" || textOf(old[column] ?? "") === textOf(row[column]),
    );
  }
}
