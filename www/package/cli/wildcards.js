// Expands the wildcards in a list of files, because the shells of Windows don't.

import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { isFolder } from "./files.js";

/**
 * Expands each `*` in a path. An argument that matches nothing, such as a link, is returned as it is.
 * @param {string} argument
 * @returns {string[]}
 */
export function expandWildcards(argument) {
  if (!argument.includes("*") || existsSync(argument)) return [argument];

  const matches = matchesOf(argument);
  return matches.length > 0 ? matches : [argument];
}

/**
 * @param {string} pattern
 * @returns {string[]}
 */
function matchesOf(pattern) {
  if (!pattern.includes("*")) return existsSync(pattern) ? [pattern] : [];

  const literals = path
    .basename(pattern)
    .split("*")
    .map((literal) => literal.replace(/\W/g, "\\$&"));
  const name = new RegExp(`^(?!\\.)${literals.join(".*")}$`);
  const matchesIn = (/** @type {string} */ folder) =>
    readdirSync(folder)
      .filter((entry) => name.test(entry))
      .sort()
      .map((entry) => path.join(folder, entry));

  return matchesOf(path.dirname(pattern)).filter(isFolder).flatMap(matchesIn);
}
