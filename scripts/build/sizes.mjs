// Lets the page import an engine's size, as in `import size from "./engine_bg.wasm?size"`. The page can't get
// it from the response, because servers don't report the original size of a file that they compress.

import { readFileSync, statSync } from "node:fs";
import { gzipSync } from "node:zlib";

const QUERY = "?size";

/**
 * Each worker is bundled separately and asks for the same sizes, so they're cached.
 * @type {Map<string, string>}
 */
const cache = new Map();

/**
 * Returns a file's raw and gzipped sizes in bytes, as JSON.
 * @param {string} file
 */
function sizeOf(file) {
  const bytes = readFileSync(file);
  return JSON.stringify({ bytes: bytes.length, sent: gzipSync(bytes).length });
}

/**
 * Handles imports that end in `?size`.
 * @satisfies {import("vite").Plugin}
 */
export const sizesPlugin = {
  name: "sizes",
  enforce: "pre",
  load(id) {
    if (!id.endsWith(QUERY)) return undefined;
    const file = id.slice(0, -QUERY.length);
    const version = `${file} ${statSync(file).mtimeMs}`;
    return `export default ${cache.getOrInsertComputed(version, () => sizeOf(file))}`;
  },
};
