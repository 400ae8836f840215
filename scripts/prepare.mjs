// Checks the build's prerequisites. It installs the npm packages and Rust's WebAssembly target, and explains how to get
// anything that it can't install.

import { prepareWasm } from "./toolchain.mjs";
import { at, modifiedAt, npm, once, retry, runQuietly, say } from "./tools.mjs";

/** Installs everything that a build needs. */
export async function prepare() {
  await prepareWasm();
  await installPackages();
}

/** Runs `npm ci` if the lock file is newer than node_modules, but only once, because an archive's dates may be in the future. */
export const installPackages = once(async () => {
  const installedAt = modifiedAt(at("node_modules", ".package-lock.json"));
  if (installedAt > 0 && installedAt >= modifiedAt(at("package-lock.json"))) return;

  say("installing npm packages");
  await retry(3, () => runQuietly([...npm, "ci", "--include=dev", "--no-audit", "--no-fund"]));
});
