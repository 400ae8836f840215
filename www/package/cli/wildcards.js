// Expands the wildcards in a list of files, because the shells of Windows don't.

import { existsSync } from "node:fs";
import path from "node:path";
import { convertPathToPattern, globSync } from "tinyglobby";

/**
 * Expands the wildcards in a path: `*` stands for part of a name, and `**` for any number of folders. A link, or an
 * argument that matches nothing, is returned as it is.
 * @param {string} argument
 * @returns {string[]}
 */
export function expandWildcards(argument) {
  if (!argument.includes("*") || argument.includes("://") || existsSync(argument)) return [argument];

  const pattern = argument.split("*").map(convertPathToPattern).join("*");
  const options = { absolute: path.isAbsolute(argument), onlyFiles: false, expandDirectories: false };
  // The library lists what is in a linked folder, but not the link itself, which may be a student's submission.
  const folders = globSync(`${pattern}/*`, options).map((inside) => path.dirname(inside));
  // A folder is matched with a trailing slash.
  const found = globSync(pattern, options).map((match) => match.replace(/\/$/, ""));

  const matches = new Set([...found, ...folders].map((match) => path.normalize(match)));
  return matches.size > 0 ? [...matches].sort() : [argument];
}
