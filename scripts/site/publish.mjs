// Copies a finished build into the owner's folder, which may be a Git checkout or hold other pages. Only files that an
// earlier build wrote, and that nobody has changed since, are replaced or deleted.

import {
  copyFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  unlinkSync,
} from "node:fs";
import path from "node:path";
import { replaceFile } from "../../www/package/cli/files.js";
import { filesIn, isStray } from "../files.mjs";
import { hashOf, UserError } from "../tools.mjs";

/**
 * A file that a build wrote. Its path is relative to the site's root.
 * @typedef {{ file: string, hash: string }} Written
 */

/** Lists what the builds wrote. It isn't hidden, so that `cp -r site/* …` keeps it with the files that it describes. */
const RECORD = "site-files.json";
const MAX_LISTED = 5;
const START_AFRESH = "build into a new folder, and copy your own files and edits there";

/** @param {string} file */
const isAsset = (file) => file.startsWith("assets/");

/**
 * Throws unless a folder is new, has a record of an earlier build, or only has what a fresh `gh-pages` checkout has.
 * @param {string} out
 */
export function checkFolder(out) {
  if (!existsSync(out)) return;
  if (!statSync(out).isDirectory()) throw new UserError(`${out} is a file: choose a folder`);

  const isEmpty = readdirSync(out).every((name) => isStray(name) || name === "CNAME");
  if (!recordIn(out) && !isEmpty)
    throw new UserError(
      `${out} isn't empty, and has no ${RECORD} to show which files a build wrote: ${START_AFRESH}`,
    );
}

/**
 * Copies a build into a folder. If any of the owner's files is in the way, this throws before changing anything.
 * @param {string} built
 * @param {string} out
 */
export function publish(built, out) {
  // Assets come first, so that a folder that is being served never has a page without its scripts.
  const files = filesIn(built).sort((a, b) => Number(isAsset(b)) - Number(isAsset(a)));
  const fresh = files.map((file) => ({ file, hash: hashAt(built, file) }));
  const earlier = (recordIn(out) ?? []).filter(({ file, hash }) => hashAt(out, file) === hash);
  const replaceable = new Set(earlier.map(({ file }) => file));
  const unknown = fresh.filter(({ file, hash }) => !replaceable.has(file) && hashAt(out, file) !== hash);
  refuseObstacles(out, unknown);

  // The record lists both builds during the copy, so that an interrupted one can be repeated.
  mkdirSync(out, { recursive: true });
  writeRecord(out, [...earlier, ...fresh]);

  const current = new Set(files);
  const outdated = earlier.filter(({ file }) => !current.has(file));
  for (const { file } of outdated) if (!isAsset(file)) remove(path.join(out, file));

  for (const file of files) {
    const destination = path.join(out, file);
    mkdirSync(path.dirname(destination), { recursive: true });
    remove(destination); // a backup may be a hard link to this file
    copyFileSync(path.join(built, file), destination);
  }

  // Old assets stay, because browsers may have cached a page that names them.
  writeRecord(out, [...fresh, ...outdated.filter(({ file }) => isAsset(file))]);
}

/** @param {string} file */
function remove(file) {
  if (existsSync(file)) unlinkSync(file);
}

/**
 * Returns a file's hash, or an empty string if there's no regular file at that path. Carriage returns don't count,
 * because Git adds them to a checkout on Windows.
 * @param {string} folder
 * @param {string} file
 */
function hashAt(folder, file) {
  const full = path.join(folder, file);
  if (!existsSync(full) || !lstatSync(full).isFile()) return "";
  return hashOf(readFileSync(full, "latin1").replaceAll("\r", "")).slice(0, 16);
}

/**
 * Returns what earlier builds wrote in a folder, or null if it has no record.
 * @param {string} out
 * @returns {Written[] | null}
 */
function recordIn(out) {
  const record = path.join(out, RECORD);
  if (!existsSync(record)) return null;

  try {
    /** @type {Written[]} */
    const written = JSON.parse(readFileSync(record, "utf8")).consensusPlayground;
    return written.filter(({ file, hash }) => hash && !file.split(/[\\/]/).includes(".."));
  } catch {
    throw new UserError(
      `${record} is damaged or wasn't written by this command: restore it, or ${START_AFRESH}`,
    );
  }
}

/**
 * @param {string} out
 * @param {Written[]} written
 */
function writeRecord(out, written) {
  const lines = written.map((entry) => JSON.stringify(entry));
  replaceFile(path.join(out, RECORD), `{"consensusPlayground":[\n${lines.join(",\n")}\n]}\n`);
}

/**
 * Throws if the owner has something where one of these files has to go.
 * @param {string} out
 * @param {Written[]} wanted
 */
function refuseObstacles(out, wanted) {
  const obstacles = [...new Set(wanted.flatMap(({ file }) => obstacleTo(out, file) ?? []))];
  if (obstacles.length === 0) return;

  const more = obstacles.length > MAX_LISTED ? ` and ${obstacles.length - MAX_LISTED} more` : "";
  throw new UserError(
    `the site would replace files in ${out} that you added or edited: ${obstacles.slice(0, MAX_LISTED).join(", ")}${more}. ` +
      "Nothing was changed. Move them out of the folder, or choose another one",
  );
}

/**
 * Returns a file's path if it's taken, or the path of one of its folders if that is something other than a folder.
 * @param {string} out
 * @param {string} file
 */
function obstacleTo(out, file) {
  const paths = file.split("/").map((_, n, parts) => parts.slice(0, n + 1).join("/"));
  return paths.find((name) => {
    const full = path.join(out, name);
    if (!lstatSync(full, { throwIfNoEntry: false })) return false;
    return name === file || !statSync(full, { throwIfNoEntry: false })?.isDirectory();
  });
}
