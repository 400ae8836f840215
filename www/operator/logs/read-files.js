// Reads log files in chunks, so they can be larger than memory, and turns them into a read-only run.

import { loadFiles } from "../../engine/load-wasm.js";
import { readBytes } from "../../engine/read-bytes.js";

/** The number of bytes read at a time. */
const CHUNK_BYTES = 4 * 1024 * 1024;
/** The number of bytes from which the engine takes a file's first timestamp. */
const PREVIEW_BYTES = 16 * 1024;

/** @import { FilesEngine } from "../../engine/types" */

/**
 * @param {File[]} files
 * @param {Pick<FilesEngine, "Logs"> | Promise<FilesEngine>} [engine]
 */
export async function runOfFiles(files, engine = loadFiles()) {
  const { Logs } = await engine;
  const logs = new Logs();

  try {
    for (const file of files) logs.preview(file.name, await readBytes(file, 0, PREVIEW_BYTES));
    for (const index of logs.readingOrder()) {
      const file = files[index];
      logs.begin(file.name);
      for (let at = 0; at < file.size; at += CHUNK_BYTES)
        logs.push(await readBytes(file, at, at + CHUNK_BYTES));
      logs.end();
    }
  } catch (error) {
    logs.free();
    throw error;
  }

  return logs.read();
}
