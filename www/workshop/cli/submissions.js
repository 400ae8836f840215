// Turns the arguments of `attack` into programs. An argument is a program's file, a link, a file that contains
// links (a saved email or a class list), or a student's folder with one such file in it.

import { existsSync } from "node:fs";
import { loadFilesEngine } from "../../package/cli/engines.js";
import { FileError, isFolder, readSource } from "../../package/cli/files.js";
import { messageOf, printError } from "../../package/cli/output.js";
import { isProgramLink } from "../program/address.js";
import { checkSyntax } from "../program/compile.js";
import { decodeProgramLink } from "../program/link.js";
import { fileToGrade, isScript } from "./paths.js";

/** @import { Mistake, StageKey } from "../program/types" */

/**
 * @typedef {object} Submission
 * @property {string} file the argument that it came from, or the file that was found in a folder
 * @property {string} name a short name: the path, or the student's name in a list
 * @property {string} [folder] the student's folder, if that was the argument
 * @property {boolean} isLink
 * @property {boolean} [isListed] true for a link in a class list
 * @property {boolean} [isUnnamed] true if the name is only a position, such as `link 2`, which may be anybody's next time
 * @property {string} [source]
 * @property {StageKey} [stage] the stage that its link names
 * @property {Mistake} [mistake] why it has no source
 * @property {string} [remark] something about its row that the teacher should check
 */

/**
 * A class list, as crates/playground/class-lists returns it.
 * @typedef {object} ClassList
 * @property {{ line: number, name: string, link: string | null, remark: string | null }[]} rows
 * @property {boolean} hasKnownHeader
 * @property {string | null} doubt says that no heading shows which column has the names
 * @property {string[]} skipped a note on each row that isn't a student
 */

/** Matches the start of a link's fragment, even after a redirect has escaped it. */
const FRAGMENT = /\bprogram\d+(?:=|%(?:25){0,2}3D)|(?<=%(?:25){0,2}23)program\d+(?:=|%(?:25){0,2}3D)/gi;
const TABLE_FILE = /\.[ct]sv$/i;
const EMAIL_FILE = /\.eml$/i;
const MAX_NAME_LENGTH = 100;

/**
 * Returns the submissions that the arguments stand for, in order. This never rejects.
 * @param {string[]} args
 * @param {string} [column] the heading of the column that identifies the students in a list
 * @returns {Promise<Submission[]>}
 */
export async function readSubmissions(args, column) {
  const submissions = [];
  for (const [n, argument] of args.entries()) {
    const isLink = (isProgramLink(argument) || /^(https?:\/\/|#)/i.test(argument)) && !existsSync(argument);
    if (isLink) submissions.push([{ ...fromLink(argument, `link ${n + 1}`, argument), isUnnamed: true }]);
    else submissions.push(withFolder(argument, await fromPath(argument, column)));
  }
  return submissions.flat();
}

/**
 * Records the folder of a submission, if the argument is one student's folder.
 * @param {string} argument
 * @param {Submission[]} submissions
 */
function withFolder(argument, submissions) {
  return submissions.length === 1 && isFolder(argument)
    ? [{ ...submissions[0], folder: argument }]
    : submissions;
}

/**
 * @param {string} argument a file or a folder
 * @param {string} [column]
 * @returns {Promise<Submission[]>}
 */
async function fromPath(argument, column) {
  let file = argument;
  try {
    file = fileToGrade(argument, (text) => text.search(FRAGMENT) >= 0);
    const text = readSource(file);

    if (TABLE_FILE.test(file)) return fromList(file, await parseList(file, text, column));
    if (isProgram(file, text)) return [{ file, name: file, isLink: false, source: text }];
    return await fromText(file, text, column);
  } catch (error) {
    const submission = unreadable(file, file, messageOf(error));
    return [error instanceof FileError ? { ...submission, mistake: error.mistake } : submission];
  }
}

/**
 * Whether a file holds code, so that any link in it is only part of a comment.
 * @param {string} file
 * @param {string} text
 */
function isProgram(file, text) {
  const start = text.search(FRAGMENT);
  if (start < 0) return true;
  if (!/\s/.test(text.slice(0, start).trim())) return false;
  if (isScript(file)) return true;

  // A table with quoted cells, or with the link first, can be valid JavaScript too.
  const line = text.slice(text.lastIndexOf("\n", start) + 1);
  return !/^\s*("|https?:)/i.test(line) && checkSyntax(text).length === 0;
}

/**
 * Reads a text file with links. It's a class list if it has a header row, or links in several rows. Otherwise it's
 * a message, whose other lines aren't students.
 * @param {string} file
 * @param {string} text
 * @param {string} [column]
 */
async function fromText(file, text, column) {
  const isMarkup = text.trimStart().startsWith("<");
  const links = linksIn(file, text, isMarkup);
  const list = isMarkup ? null : await parseList(file, text).catch(() => null);

  const isList = list && !EMAIL_FILE.test(file) && (list.hasKnownHeader || linkedRows(list) > 1);
  if (isList) return fromList(file, column === undefined ? list : await parseList(file, text, column));
  if (links.length === 1) return [{ ...links[0].submission, name: file }];

  return links.map(({ line, submission }) => {
    const name = list?.rows.find((row) => row.line === line)?.name;
    return name ? { ...submission, name: shortened(name) } : { ...submission, isUnnamed: true };
  });
}

/** @param {ClassList} list */
const linkedRows = ({ rows }) => rows.filter(({ link }) => link && link.search(FRAGMENT) >= 0).length;

/**
 * Parses a class list with the parser that `consensus grade` uses.
 * @param {string} file
 * @param {string} text
 * @param {string} [column]
 * @returns {Promise<ClassList>}
 */
async function parseList(file, text, column) {
  const { parseClassList } = await loadFilesEngine();
  try {
    return parseClassList(
      file,
      text,
      column,
      (/** @type {string} */ link) => fromLink(file, "", link).source,
    );
  } catch (error) {
    // The report names the file already.
    const [, line = 0, message] = /^(?::(\d+))?: (.*)/s.exec(messageOf(error).slice(file.length)) ?? [];
    throw message ? new FileError(file, { line: Number(line), column: 0, message }) : error;
  }
}

/**
 * Returns a submission for every student in a list, whether or not they gave a link.
 * @param {string} file
 * @param {ClassList} list
 * @returns {Submission[]}
 */
function fromList(file, { rows, doubt, skipped }) {
  for (const note of [...skipped, ...(doubt ? [doubt] : [])]) printError(note);
  if (rows.length === 0) return [unreadable(file, file, "there are no students in the list")];

  return rows.map(({ line, name, link, remark }) => {
    const label = shortened(name) || (rows.length === 1 ? file : `${file}, line ${line}`);
    const isUnnamed = !name;
    if (!link) return { ...unreadable(file, label, "no link"), isUnnamed };
    return { ...fromLink(file, label, link), isListed: true, isUnnamed, ...(remark && { remark }) };
  });
}

/** @param {string} name */
const shortened = (name) => [...name].slice(0, MAX_NAME_LENGTH).join("");

/**
 * Returns the links in a message, each with its line.
 * @param {string} file
 * @param {string} text
 * @param {boolean} isMarkup
 */
function linksIn(file, text, isMarkup) {
  const starts = [...text.matchAll(FRAGMENT)].map(({ index }) => index);
  /** @type {{ line: number, submission: Submission }[]} */
  const found = [];
  let line = 1;
  for (const [n, start] of starts.entries()) {
    line += text.slice(starts[n - 1] ?? 0, start).split("\n").length - 1;
    const submission = fromLink(file, `${file}, line ${line}`, `#${text.slice(start, starts[n + 1])}`);

    // HTML and Markdown often repeat a link as its own text.
    const last = found.at(-1);
    const isRepeat = last && (isMarkup || last.line === line) && submission.source === last.submission.source;
    if (!isRepeat) found.push({ line, submission });
  }
  return found;
}

/**
 * @param {string} file
 * @param {string} name
 * @param {string} link
 * @returns {Submission}
 */
function fromLink(file, name, link) {
  try {
    const { source, stage } = decodeProgramLink(link);
    return { file, name, isLink: true, source, stage };
  } catch (error) {
    return unreadable(file, name, messageOf(error));
  }
}

/**
 * @param {string} file
 * @param {string} name
 * @param {string} message
 * @returns {Submission}
 */
const unreadable = (file, name, message) => ({
  file,
  name,
  isLink: false,
  mistake: { line: 0, column: 0, message },
});
