// Lists source files, without the ones that operating systems and editors leave among them.

import { readdirSync } from "node:fs";
import path from "node:path";

/**
 * True for a hidden file, an editor's backup or Windows's cache of thumbnails.
 * @param {string} file
 */
export const isStray = (file) => /^[.#]|~$|^Thumbs\.db$/.test(path.basename(file));

/**
 * Returns the sorted files in a folder and its subfolders that have one of the extensions. The paths are relative to
 * the folder, with forward slashes on every system.
 * @param {string | URL} folder
 * @param {string[]} extensions such as ".scenario"
 */
export function listFiles(folder, ...extensions) {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((file) => file.replaceAll(path.sep, "/"))
    .filter((file) => extensions.includes(path.extname(file)) && !file.split("/").some(isStray))
    .sort();
}

/**
 * Returns every file in a generated folder and its subfolders, including hidden ones, in the same form as `listFiles`.
 * @param {string} folder
 */
export function filesIn(folder) {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name)).replaceAll(path.sep, "/"))
    .sort();
}
