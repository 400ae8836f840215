// Locates each engine's two files in a built site: its JavaScript bindings and its WebAssembly module. Globs
// are used so that this module type-checks and bundles before the engines are built.

/** @import { EngineName } from "./types" */
/** @import { Size } from "./worker/loading.js" */

/** @type {Record<string, () => Promise<*>>} */
const BINDINGS = import.meta.glob("../wasm/{engine,files,plan,program}.js");

/** @type {Record<string, string>} */
const URLS = import.meta.glob("../wasm/{engine,files,plan,program}{.js,_bg.wasm}", {
  eager: true,
  query: "?url",
  import: "default",
});

/** @type {Record<string, Size>} */
const SIZES = import.meta.glob("../wasm/{engine,files,plan,program}_bg.wasm", {
  eager: true,
  query: "?size",
  import: "default",
});

/**
 * Imports an engine's bindings. A module holds a single instance of its engine, so each further instance
 * imports the bindings again under a different URL.
 * @param {EngineName} name
 * @param {number} copy
 */
export async function importBindings(name, copy) {
  const path = `../wasm/${name}.js`;
  if (!BINDINGS[path]) throw new Error("The engine hasn't been built. Run “npm run build”.");
  if (!copy) return BINDINGS[path]();
  return import(
    /* @vite-ignore */ /* webpackIgnore: true */ /* turbopackIgnore: true */ `${URLS[path]}?${copy}`
  );
}

/**
 * Returns the URL of an engine's WebAssembly module.
 * @param {EngineName} name
 */
export const urlOf = (name) => URLS[`../wasm/${name}_bg.wasm`];

/**
 * @param {EngineName} name
 * @returns {Size | undefined}
 */
export const sizeOf = (name) => SIZES[`../wasm/${name}_bg.wasm`];
