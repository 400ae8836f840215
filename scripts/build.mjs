// `npm run build`: builds the engines, then bundles the page into www/dist.

import { fileURLToPath } from "node:url";
import { buildEngines } from "./build/engine.mjs";
import { main, packageCommand, run, say } from "./tools.mjs";

export async function build() {
  await buildEngines();
  await bundle();
}

/** Bundles the page with the engines that have been built. */
export async function bundle() {
  say("bundling the page");
  await run([...packageCommand("vite", "bin", "vite.js"), "build", "--logLevel", "warn"]);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await main(build);
