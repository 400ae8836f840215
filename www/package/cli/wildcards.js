// Expands the wildcards in a list of files, because the shells of Windows don't.

import fs from "node:fs"; // a named import of `globSync` would fail on an old Node before its version is checked

/**
 * Expands the wildcards in a path: `*` stands for part of a name, and `**` for any number of folders. A link, or an
 * argument that matches nothing, is returned as it is.
 * @param {string} argument
 * @returns {string[]}
 */
export function expandWildcards(argument) {
  if (!argument.includes("*") || argument.includes("://") || fs.existsSync(argument)) return [argument];

  // Only `*` is special. An opening brace can't be escaped, so it matches any one character.
  const pattern = argument.replace(/[[?(]/g, "[$&]").replaceAll("{", "?");
  // A student's submission may be a linked folder.
  const matches = fs.globSync(pattern, { followSymlinks: true });
  return matches.length > 0 ? matches.sort() : [argument];
}
