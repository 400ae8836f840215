// Finds the file to grade in an argument of `attack`, which may be a student's folder.

import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { isFolder, read } from "../../package/cli/files.js";

/** Folders that tools add next to a student's work. */
const NOT_WORK = /^(\.|node_modules$|__MACOSX$)/;
/** Matches a call that registers a handler, which tells a program from its tests and configuration. */
const HANDLER = /(?<![.\w])(onRequest|onTimer|on)\s*\(/;
const ARCHIVE_FILE = /\.(zip|tar|tgz|gz|7z|rar)$/i;
const SPREADSHEET_FILE = /\.(xlsx?|ods|numbers)$/i;
/** The files in a folder that may hold a program or a link, if there is no script. */
const TEXT_FILE = /\.(txt|md|html?|eml|url|webloc)$/i;
const MAX_LISTED = 3;

/** @param {string} file */
export const isScript = (file) => /\.[cm]?[jt]s$/i.test(file);

/**
 * Returns the file itself, or the submission in a folder. Throws an error that says what to do if there isn't
 * exactly one, or if the file has to be converted first.
 * @param {string} argument
 * @param {(text: string) => boolean} hasLink
 */
export function fileToGrade(argument, hasLink) {
  if (isFolder(argument)) return submissionIn(argument, hasLink);
  if (!existsSync(argument)) return argument;

  if (ARCHIVE_FILE.test(argument))
    throw new Error("this is an archive; extract it, and pass the files or folders in it");
  if (SPREADSHEET_FILE.test(argument)) throw new Error("this is a spreadsheet; save it as CSV in UTF-8");
  return argument;
}

/**
 * @param {string} folder
 * @param {(text: string) => boolean} hasLink
 */
function submissionIn(folder, hasLink) {
  const files = filesIn(folder);
  const scripts = files.filter((file) => isScript(file) && !/\.d\.ts$/i.test(file));
  const texts = files.filter((file) => TEXT_FILE.test(file));
  const hasHandler = (/** @type {string} */ file) => HANDLER.test(textOf(file));

  // The likeliest kind of file comes first, so that a README with a link doesn't compete with the program.
  const candidates = [
    scripts.filter(hasHandler),
    scripts,
    texts.filter((file) => hasLink(textOf(file))),
    texts.filter((file) => /\.txt$/i.test(file) && hasHandler(file)),
  ].find((kind) => kind.length > 0);
  if (candidates?.length === 1) return candidates[0];

  if (candidates) {
    const names = candidates.slice(0, MAX_LISTED).map((file) => path.relative(folder, file));
    const listed = [...names, ...(candidates.length > MAX_LISTED ? ["…"] : [])].join(", ");
    const advice = `pass the one to grade, or ${path.join(folder, "*")} to grade each`;
    throw new Error(`this folder has ${candidates.length} programs (${listed}); ${advice}`);
  }

  const archive = files.find((file) => ARCHIVE_FILE.test(file));
  const advice = archive ? `; extract ${path.relative(folder, archive)} first` : "";
  throw new Error(`this folder has no .js file and no link to a program${advice}`);
}

/**
 * Lists the files in a folder and its subfolders. Symbolic links aren't followed, because a student's could
 * point anywhere on the teacher's machine.
 * @param {string} folder
 * @returns {string[]}
 */
function filesIn(folder) {
  const entries = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !NOT_WORK.test(name));
  const files = entries.flatMap((entry) => {
    const file = path.join(folder, entry.name);
    if (entry.isDirectory()) return filesIn(file);
    return entry.isFile() ? [file] : [];
  });
  return files.sort();
}

/**
 * Returns a file's text, or an empty string if it can't be read. The error is reported if that file is graded.
 * @param {string} file
 */
function textOf(file) {
  try {
    return read(file);
  } catch {
    return "";
  }
}
