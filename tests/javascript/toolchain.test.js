// Runs the choice of toolchain against stand-ins for rustup and rustc, whose downloads always fail.

import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";

const MODULE = new URL("../../scripts/toolchain.mjs", import.meta.url);
const RUSTUP = `case "$1 $2" in
  "toolchain list") echo "stable (default)"; echo nightly ;;
  "run stable" | "run nightly") exec "$HOME/$2/bin/rustc" "$4" ;;
  *) echo "error: the server is down ($*)" >&2; exit 1 ;;
esac`;

const OLD = { version: "1.63.0", hasWasm: true };
const NEW = { version: "1.200.0", hasWasm: true };
const NATIVE = { version: "1.200.0", hasWasm: false };
const NIGHTLY = { version: "1.200.0-nightly", hasWasm: true };

function writeScript(file, text) {
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
}

/**
 * Calls one of the module's functions. Returns what it printed, and the name of the chosen toolchain or the error.
 * `system` is on the PATH, and the other toolchains are rustup's.
 */
function runWith(prepare, toolchains, argument = "") {
  const home = mkdtempSync(path.join(tmpdir(), "tool chains-"));
  onTestFinished(() => rm(home, { recursive: true }));

  if (toolchains.stable) writeScript(path.join(home, ".cargo/bin/rustup"), RUSTUP);
  for (const [name, { version, hasWasm }] of Object.entries(toolchains)) {
    const rustc = `[ "$1" = --version ] && echo "rustc ${version}" || echo "$HOME/${name}"`;
    writeScript(path.join(home, name, "bin/rustc"), rustc);
    if (hasWasm)
      mkdirSync(path.join(home, name, "lib/rustlib/wasm32-unknown-unknown/lib"), { recursive: true });
  }

  const script = `import("${MODULE}").then((module) => module.${prepare}("${argument}"))
    .then(() => path.basename(String(child_process.execFileSync("rustc"))), (error) => error.message)
    .then(console.error)`;
  const env = { HOME: home, PATH: path.join(home, "system/bin") };
  const { stdout, stderr } = spawnSync(process.execPath, ["-e", script], { env, encoding: "utf8" });
  return { printed: stdout, choice: stderr.trim() };
}

test.each([
  ["a suitable Rust on the PATH is used", "prepareWasm", { system: NEW, stable: NEW }, /^system$/],
  ["stable stands in for the pinned version", "prepareWasm", { stable: NEW }, /^stable$/],
  ["an old Rust on the PATH is skipped", "prepareRust", { system: OLD, stable: NEW }, /^stable$/],
  ["so is one without the target", "prepareWasm", { system: NATIVE, stable: NEW }, /^stable$/],
  ["the Rust tests don't need the target", "prepareRust", { stable: NATIVE }, /^stable$/],
  ["the engine does", "prepareWasm", { stable: NATIVE }, /target.*the server is down.*RUSTUP_DIST_SERVER/s],
  ["an old stable is refused", "prepareRust", { stable: OLD }, /or later.*the server is down.*minimal/s],
  ["without Rust, the remedy is rustup", "prepareRust", {}, /install Rust with rustup/],
])("%s", (_, prepare, toolchains, expected) => {
  expect(runWith(prepare, toolchains).choice).toMatch(expected);
});

test("nothing is downloaded if stable will do", () => {
  expect(runWith("prepareWasm", { stable: NEW }).printed).not.toContain("download");
});

test("a nightly build is only used after the download has failed", () => {
  const { printed, choice } = runWith("prepareWasm", { stable: OLD, nightly: NIGHTLY });

  expect(printed).toContain("downloading Rust");
  expect(choice).toBe("nightly");
});

test("a missing rustfmt is downloaded when it's needed", () => {
  expect(runWith("prepareCargoCommand", { stable: NEW }, "fmt").choice).toContain("component add rustfmt");
});
