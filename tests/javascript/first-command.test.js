// Any script in package.json may be the first to run in a fresh clone, so it may only statically import
// Node's built-in modules and local files. The script installs everything else itself.

import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { root } from "./engines.js";

const { scripts } = JSON.parse(readFileSync(new URL("package.json", root), "utf8"));

/**
 * Returns the packages that a module imports, directly or transitively.
 * @param {string} file
 * @param {Set<string>} seen
 * @returns {string[]}
 */
function packagesOf(file, seen) {
  if (seen.has(file)) return [];
  seen.add(file);
  const code = readFileSync(file, "utf8");
  const statements = code.matchAll(/^(?:import|(?:import|export)\b[^;"'=]*?\bfrom)\s*["']([^"']+)["']/gm);
  const imports = Array.from(statements, ([, name]) => name);
  return imports.flatMap((name) => {
    if (name.startsWith("node:")) return [];
    const module = path.resolve(path.dirname(file), name);
    return name.startsWith(".") && existsSync(module) ? packagesOf(module, seen) : [`${name} in ${file}`];
  });
}

test.each(Object.entries(scripts))("npm run %s can be the first command in a fresh clone", (_, command) => {
  const [, script] = /^node (\S+\.mjs)( --\w+)?$/.exec(command) ?? [];
  const seen = new Set();
  expect(packagesOf(fileURLToPath(new URL(script, root)), seen)).toEqual([]);
  expect(seen.size).toBeGreaterThan(0);
});
