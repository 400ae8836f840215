// Loads the WebAssembly engines in Node. The package build replaces the paths of their modules.

import { readFileSync } from "node:fs";

/**
 * @param {{ initSync: (options: { module: Uint8Array }) => unknown }} bindings
 * @param {URL} file
 */
function started(bindings, file) {
  bindings.initSync({ module: readFileSync(file) });
  return bindings;
}

let engine;

/** Loads the engine for the built-in protocols. */
export async function loadEngine() {
  engine ??= started(
    await import("../../wasm/engine.js"),
    new URL("../../wasm/engine_bg.wasm", import.meta.url),
  );
  return engine;
}

/** Loads the engine for programs. */
export async function loadPrograms() {
  return started(
    await import("../../wasm/program.js"),
    new URL("../../wasm/program_bg.wasm", import.meta.url),
  );
}

let filesEngine;

/** Loads the engine that reads class lists. */
export async function loadFilesEngine() {
  filesEngine ??= started(
    await import("../../wasm/files.js"),
    new URL("../../wasm/files_bg.wasm", import.meta.url),
  );
  return filesEngine;
}
