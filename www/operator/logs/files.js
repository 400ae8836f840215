// Classifies the files that users drop on the page, and loads the example logs.

import { loadFiles } from "../../engine/load-wasm.js";
import { readBytes } from "../../engine/read-bytes.js";
import { readScenario } from "../../views/panel/editor/read-file.js";

/** @import { FileKind } from "../../engine/types" */

/** How many bytes at the start of a file are used to classify it. */
const BEGINNING = 64 * 1024;

/**
 * Returns the kind of a file. Recognising a scenario doesn't need an engine.
 * @param {File} file
 * @returns {Promise<FileKind>}
 */
export async function kindOf(file) {
  const beginning = await readScenario(file); // throws a helpful error for a folder
  if (/\.scenario$/i.test(file.name) || isScenario(beginning)) return "scenario";
  return (await loadFiles()).kindOf(file.name, await readBytes(file, 0, BEGINNING));
}

/**
 * Returns true if the first line that isn't a comment is a scenario's header.
 * @param {string} text
 */
function isScenario(text) {
  const first = text.split("\n").find((line) => /^\s*[^\s#]/.test(line)) ?? "";
  return /^\s*consensus \d/.test(first); // \s also matches a byte order mark
}

/** The example logs, from a real etcd cluster. */
const SAMPLE = import.meta.glob("./quorum-lost/*.log", {
  query: "?raw",
  import: "default",
});

/**
 * Loads the logs of a cluster that has lost its quorum: one server was shut down, and then the leader was killed.
 * @returns {Promise<File[]>}
 */
export function readSample() {
  const read = async (/** @type {[string, () => Promise<unknown>]} */ [path, load]) =>
    new File([String(await load())], path.slice(path.lastIndexOf("/") + 1));
  return Promise.all(Object.entries(SAMPLE).map(read));
}
