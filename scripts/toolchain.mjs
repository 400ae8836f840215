// Chooses the Rust toolchain for a script and its child processes. The one on the PATH comes first, then the pinned one,
// then any other of rustup's that is new enough. The pinned one is only downloaded if no installed release will do.

import { existsSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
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

/** rustup's component for each optional Cargo command. */
const COMPONENTS = { fmt: "rustfmt", clippy: "clippy" };

/**
 * Stops rustup from silently installing the pinned toolchain. Versions before 1.28 don't know the first variable, so they
 * are also given a missing folder to download from.
 */
const NO_DOWNLOADS = { RUSTUP_AUTO_INSTALL: "0", RUSTUP_DIST_SERVER: pathToFileURL(at("no-downloads")).href };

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
    say(`downloading Rust's standard library for WebAssembly (the ${WASM_TARGET} target)`);
    failure = await download(["target", "add", "--toolchain", preferred.name, WASM_TARGET]);
  }

  const capable = toolchains.find(hasWasmTarget);
  if (!capable) throw downloadError(`The engine needs Rust's ${WASM_TARGET} target`, failure);
  select(capable);
});

/**
 * Makes sure that a Cargo command exists which rustup's minimal profile leaves out.
 * @param {keyof typeof COMPONENTS} command
 */
export async function prepareCargoCommand(command) {
  await prepareRust();
  if (query(["cargo", command, "--version"])) return;

  const component = COMPONENTS[command];
  const need = `\`cargo ${command}\` needs Rust's ${component} component`;
  if (!hasRustup()) throw new UserError(`${need}: ${INSTALL_RUSTUP}.`);

  say(`downloading Rust's ${component} component`);
  const failure = await download(["component", "add", component]);
  if (failure) throw downloadError(need, failure);
}

/** Returns rustup's toolchains that are new enough, best first, after trying to install the pinned one if necessary. */
const rustupToolchains = once(async () => {
  const need = `This project needs Rust ${MIN_VERSION} or later`;
  if (!hasRustup()) throw new UserError(`${need}: ${INSTALL_RUSTUP}.`);

  const installed = usableToolchains();
  const [best] = installed;
  if (best && (isRelease(best) || best.name === process.env.RUSTUP_TOOLCHAIN)) return installed;

  say(`downloading Rust ${PINNED} (only the compiler, Cargo and the standard library)`);
  const failure = await download(["toolchain", "install", PINNED, "--profile=minimal", "--no-self-update"]);
  const usable = usableToolchains();
  if (usable.length === 0) throw downloadError(need, failure);

  if (failure) say(`rustup couldn't download Rust ${PINNED}`);
  return usable;
});

/** Returns the installed toolchains that are new enough: the user's choice, the pinned one, other releases, the rest. */
function usableToolchains() {
  const requested = [process.env.RUSTUP_TOOLCHAIN, PINNED].filter(Boolean).map(probe);
  const names = query(["rustup", "toolchain", "list"])?.match(/^\S+/gm) ?? [];
  const others = names.map(probe).sort((a, b) => Number(isRelease(b)) - Number(isRelease(a)));

  return [...requested, ...others].filter(isNewEnough);
}

/**
 * Returns a command's output, without letting rustup start a download for it.
 * @param {string[]} command
 */
const query = (command) => output(command, { env: NO_DOWNLOADS });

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

/**
 * False for a beta or nightly build.
 * @param {Toolchain} toolchain
 */
const isRelease = ({ version }) => !version.includes("-");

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
