// Checks the build's prerequisites. It installs the npm packages and Rust's WebAssembly target, and explains how to get
// anything that it can't install.

import { prepareWasm } from "./toolchain.mjs";
import { at, modifiedAt, npm, once, retry, runQuietly, say, UserError } from "./tools.mjs";

/** Vite and Vitest only support the long-term releases of Node before version 24, from these minor versions on. */
const MIN_MINOR = { 20: 19, 22: 12 };

/** Installs everything that a build needs. */
export async function prepare() {
  checkNode();
  await prepareWasm();
  await installPackages();
}

export function checkNode() {
  const [major, minor] = process.versions.node.split(".").map(Number);
  if (major >= 24 || minor >= MIN_MINOR[major]) return;
  throw new UserError(
    `Node 20.19+, 22.12+ or 24+ is required (this is ${process.versions.node}): https://nodejs.org`,
  );
}

/** Runs `npm ci` if the lock file is newer than node_modules, but only once, because an archive's dates may be in the future. */
export const installPackages = once(async () => {
  const installedAt = modifiedAt(at("node_modules", ".package-lock.json"));
  if (installedAt > 0 && installedAt >= modifiedAt(at("package-lock.json"))) return;

  say("installing npm packages");
  await retry(3, () => runQuietly([...npm, "ci", "--include=dev", "--no-audit", "--no-fund"]));
});
