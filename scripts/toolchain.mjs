// Chooses the Rust toolchain for a script and its child processes. The one on the PATH comes first, then the pinned one,
// then any other of rustup's that is new enough.

import { existsSync } from "node:fs";
import path from "node:path";
import { at, cargoHome, once, output, readText, runQuietly, say, UserError } from "./tools.mjs";

/**
 * @typedef {object} Toolchain
 * @property {string} [name] rustup's name for it, unless it is simply the one on the PATH
 * @property {string} version
 * @property {string} sysroot
 */

export const WASM_TARGET = "wasm32-unknown-unknown";

const [, PINNED] = /^channel = "(.+)"/m.exec(readText(at("rust-toolchain.toml"))) ?? [];
const [, MIN_VERSION] = /^rust-version = "(.+)"/m.exec(readText(at("Cargo.toml"))) ?? [];

const INSTALL_RUSTUP = "install Rust with rustup, from https://rustup.rs (then open a new shell)";
const REACH_RUSTUP = "Check the connection, or set https_proxy or RUSTUP_DIST_SERVER, and try again.";

/** Selects a Rust that is new enough, which is all that the Rust tests need. */
export const prepareRust = once(async () => {
  if (isNewEnough(probe())) return;

  const [preferred] = await rustupToolchains();
  select(preferred);
});

/** Selects a Rust that can also compile to WebAssembly, adding that target if necessary. */
export const prepareWasm = once(async () => {
  await prepareRust();
  if (hasWasmTarget(probe())) return;
  if (!hasRustup()) throw new UserError(`This Rust can't compile for ${WASM_TARGET}: ${INSTALL_RUSTUP}.`);

  const toolchains = await rustupToolchains();
  const [preferred] = toolchains;
  let failure = "";
  if (!hasWasmTarget(preferred)) {
    say(`adding Rust's ${WASM_TARGET} target`);
    failure = await download(["target", "add", "--toolchain", preferred.name, WASM_TARGET]);
  }

  const capable = toolchains.find(hasWasmTarget);
  if (!capable) throw downloadError(`The engine needs Rust's ${WASM_TARGET} target`, failure);
  select(capable);
});

/** Returns rustup's toolchains that are new enough, best first, after trying to install the pinned one. */
const rustupToolchains = once(async () => {
  const need = `This project needs Rust ${MIN_VERSION} or later`;
  if (!hasRustup()) throw new UserError(`${need}: ${INSTALL_RUSTUP}.`);

  const requested = process.env.RUSTUP_TOOLCHAIN ?? PINNED;
  let failure = "";
  if (!isNewEnough(probe(requested))) {
    say(`installing Rust ${PINNED}`);
    failure = await download(["toolchain", "install", PINNED, "--no-self-update"]);
  }

  // rustup lists the stable toolchain before beta and nightly.
  const installed = query(["rustup", "toolchain", "list"])?.match(/^\S+/gm) ?? [];
  const usable = [requested, PINNED, ...installed].map(probe).filter(isNewEnough);
  if (usable.length === 0) throw downloadError(need, failure);

  if (failure) say(`rustup couldn't download Rust ${PINNED}`);
  return usable;
});

/**
 * Returns a command's output, without letting rustup start a download for it.
 * @param {string[]} command
 */
const query = (command) => output(command, { env: { RUSTUP_AUTO_INSTALL: "0" } });

const hasRustup = () => query(["rustup", "toolchain", "list"]) !== undefined;

/**
 * Describes one of rustup's toolchains, or the one on the PATH. A missing one has an empty version.
 * @param {string} [name]
 * @returns {Toolchain}
 */
function probe(name) {
  const rustc = name ? ["rustup", "run", name, "rustc"] : ["rustc"];
  const [, version = ""] = query([...rustc, "--version"])?.split(" ") ?? [];
  return { name, version, sysroot: query([...rustc, "--print", "sysroot"]) ?? "" };
}

/** @param {Toolchain} toolchain */
const isNewEnough = ({ version }) => version.localeCompare(MIN_VERSION, "en", { numeric: true }) >= 0;

/** @param {Toolchain} toolchain */
const hasWasmTarget = ({ sysroot }) => existsSync(path.join(sysroot, "lib", "rustlib", WASM_TARGET, "lib"));

/**
 * Makes every later child process use one of rustup's toolchains, even if another Rust is ahead of it on the PATH.
 * @param {Toolchain} toolchain
 */
function select({ name, version, sysroot }) {
  if (probe().sysroot === sysroot) return;

  say(`using rustup's toolchain ${name} (Rust ${version})`);
  // A package manager's rustup may have no commands in Cargo's home folder, so the toolchain's own come next.
  const folders = [path.join(cargoHome, "bin"), path.join(sysroot, "bin"), process.env.PATH];
  Object.assign(process.env, { RUSTUP_TOOLCHAIN: name, PATH: folders.join(path.delimiter) });
}

/**
 * Runs rustup, and returns its error message, or an empty string if it succeeded.
 * @param {string[]} args
 * @returns {Promise<string>}
 */
function download(args) {
  return runQuietly(["rustup", ...args]).then(
    () => "",
    ({ message }) => /^error: .*/m.exec(message)?.[0] ?? message,
  );
}

/**
 * @param {string} need
 * @param {string} failure
 */
function downloadError(need, failure) {
  return new UserError(`${need}, but rustup couldn't download it:\n\n    ${failure}\n\n${REACH_RUSTUP}`);
}
