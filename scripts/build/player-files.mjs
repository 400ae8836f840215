// Lists the files that the element needs, so that the Share dialog can offer them as a zip (www/playground/share/player-zip.js).

import path from "node:path";

const ENTRY = "embed.js";
const LICENCES = "licences.md";
/** The engines for logs and plans, which no figure uses. */
const UNUSED = /^(files|plan)[_-]/;
/** Every other WebAssembly file but the main engine only runs users' programs. */
const FOR_PROGRAMS = /^(?!engine_bg).*\.wasm$/;

/**
 * Returns the files under `npm start`, which serves an engine next to the bundle because it's built afterwards.
 * @param {string} engine
 */
const servedFiles = (engine) => [".state", ".js", "_bg.wasm"].map((end) => `wasm/${engine}${end}`);

/** @type {import("vite").Plugin} */
export const playerFilesPlugin = {
  name: "player-files",
  generateBundle: {
    order: "post",
    handler(_options, bundle) {
      const names = reachableFrom(ENTRY, bundle);
      const isForPrograms = (name) => FOR_PROGRAMS.test(path.posix.basename(name));
      const files = [...names.filter((name) => !isForPrograms(name)), LICENCES];
      const forPrograms = names.filter(isForPrograms);

      if (!files.some((name) => name.endsWith(".wasm"))) {
        files.push(...servedFiles("engine"));
        forPrograms.push(...servedFiles("program"));
      }
      this.emitFile({
        type: "asset",
        fileName: "player-files.json",
        source: JSON.stringify({ files, forPrograms }),
      });
    },
  },
};

/**
 * Returns a file and all the files that it names, directly or not. Workers are bundled separately, so the bundler's
 * own import graph ends at them. The names contain hashes, so they don't occur by chance.
 * @param {string} entry
 * @param {import("vite").Rollup.OutputBundle} bundle
 */
function reachableFrom(entry, bundle) {
  const assets = Object.keys(bundle).filter(
    (name) => name.startsWith("assets/") && !UNUSED.test(path.posix.basename(name)),
  );

  const found = new Set([entry]);
  for (const name of found) {
    if (!name.endsWith(".js")) continue;
    const code = bundle[name].code ?? Buffer.from(bundle[name].source).toString();
    for (const asset of assets) if (code.includes(path.posix.basename(asset))) found.add(asset);
  }
  return [...found];
}
