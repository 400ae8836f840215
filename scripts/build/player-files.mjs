// Lists the files that the element and its page need, so that the Share dialog can offer them as a zip (www/playground/share/player-zip.js).

import path from "node:path";

const ENTRIES = ["embed.js", "embed.html"];
/** The files that are added to the site after this list is made. */
const EXTRAS = ["icon.svg", "licences.md"];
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
      const names = reachableFrom(ENTRIES, bundle);
      const isForPrograms = (name) => FOR_PROGRAMS.test(path.posix.basename(name));
      const files = [...names.filter((name) => !isForPrograms(name)), ...EXTRAS];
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
 * Returns some files and all the files that they name, directly or not. Workers are bundled separately, so the bundler's
 * own import graph ends at them. The names contain hashes, so they don't occur by chance.
 * @param {string[]} entries
 * @param {import("vite").Rollup.OutputBundle} bundle
 */
function reachableFrom(entries, bundle) {
  const assets = Object.keys(bundle).filter(
    (name) => name.startsWith("assets/") && !UNUSED.test(path.posix.basename(name)),
  );

  const found = new Set(entries);
  for (const name of found) {
    if (!/\.(js|css|html)$/.test(name)) continue;
    const code = bundle[name].code ?? Buffer.from(bundle[name].source).toString();
    for (const asset of assets) if (code.includes(path.posix.basename(asset))) found.add(asset);
  }
  return [...found];
}
