// `npm run attack -- FILE… [OPTIONS]`: the npm package's `attack` command, run from a clone. It brings the
// engines up to date first.

import { buildEngines } from "./build/engine.mjs";
import { installPackages } from "./prepare.mjs";
import { keepOutputClean, main } from "./tools.mjs";

await main(async () => {
  keepOutputClean();
  await installPackages();
  await buildEngines(["program", "files"]);
  // npm runs scripts in the repository's root, but the paths are relative to the user's folder.
  process.chdir(process.env.INIT_CWD ?? ".");
  process.argv.splice(2, 0, "attack");
  await import("../www/package/cli.js");
});
