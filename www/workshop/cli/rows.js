// Decides which of a spreadsheet's earlier rows a new result replaces. In doubt, both stay.

import { decodeProgramLink } from "../program/link.js";

/**
 * A row's cells by column, as they are written in the file.
 * @typedef {Record<string, string>} Row
 */

/**
 * @typedef {object} Result
 * @property {Row} row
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
 * Returns the earlier rows in their order, each replaced by any new result for the same student, and then the other
 * results.
 * @param {Row[]} earlier
 * @param {Result[]} results
 */
export function merged(earlier, results) {
  const rows = [...earlier];
  const earlierByName = Map.groupBy(earlier, nameOf);
  const resultsByName = Map.groupBy(results, ({ row }) => nameOf(row));

  for (const result of results) {
    const { row, submission } = result;
    const namesakes = earlierByName.get(nameOf(row)) ?? [];
    const isIdentified =
      !submission.isUnnamed && namesakes.length === 1 && resultsByName.get(nameOf(row))?.length === 1;
    const own = namesakes.find((old) => rows.includes(old) && (isIdentified || isSameWork(old, result)));

    // A missing program replaces nothing, because a list of late submissions may name the whole class.
    if (!own) rows.push(row);
    else if (submission.source !== undefined) rows[rows.indexOf(own)] = row;
  }
  return rows;
}

/**
 * Whether an earlier row is about the same program as a result or, if it has no link, says the same.
 * @param {Row} old
 * @param {Result} result
 */
function isSameWork(old, { row, submission }) {
  try {
    return decodeProgramLink(textOf(old.link)).source === submission.source;
  } catch {
    return Object.keys(row).every((column) => textOf(old[column] ?? "") === textOf(row[column]));
  }
}
