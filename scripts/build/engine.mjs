// Builds the WebAssembly engines into www/wasm: Cargo compiles them, xtask generates their bindings, and wasm-opt shrinks
// them. Each step is skipped when its input hasn't changed, so callers can simply build before every use.

import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { buildProgram, cargoOutput, cargoStatus, WITH_PROGRESS } from "../cargo.mjs";
import { prepare } from "../prepare.mjs";
import { clearProgress, print, showProgress } from "../progress.mjs";
import { WASM_TARGET } from "../toolchain.mjs";
import { at, cargoHome, hashOf, locked, packageCommand, readOr, run, say, UserError } from "../tools.mjs";
import { BUILD_TARGET } from "./targets.mjs";

/** @typedef {keyof typeof CRATES} EngineName */

/**
 * @typedef {object} BuildOptions
 * @property {"wasm" | "dev-wasm"} [profile] the Cargo profile
 * @property {boolean} [optimise] false skips wasm-opt, which only matters when the engine is served over a network
 * @property {(done: number, total: number) => void} [onProgress] receives the number of compiled crates
 */

/** The crate of each engine. `engine` plays every run; the others are loaded on demand. */
export const CRATES = {
  engine: "engine",
  files: "files-engine",
  plan: "plan-engine",
  program: "program-engine",
};
export const ENGINE_NAMES = /** @type {EngineName[]} */ (Object.keys(CRATES));

const OUT = at("www", "wasm");

/** Merges identical code at the end of branches. A second round finds what the first made identical. */
const FOLD = ["--code-folding", "--merge-blocks", "--remove-unused-brs", "--vacuum"];

/** Removes locals and renumbers the rest, which makes similar functions look alike. */
const TIDY_LOCALS = [
  "--simplify-locals-nostructure",
  "--vacuum",
  "--coalesce-locals",
  "--reorder-locals",
  "--vacuum",
];

/**
 * These passes give a smaller gzipped file than `-Oz`, in a third of the time. Gzip does best on small, similar functions
 * that are close together, so functions aren't inlined into their only caller, and they are sorted by name. Low memory
 * is unused because it is the far end of Rust's stack.
 */
export const WASM_OPT_PASSES = [
  "--shrink-level=2",
  "--one-caller-inline-max-function-size=0",
  "--low-memory-unused",
  "--optimize-added-constants-propagate",
  "--optimize-instructions",
  "--remove-unused-brs",
  "--vacuum",
  "--rse",
  "--dce",
  "--remove-unused-names",
  "--code-pushing",
  ...TIDY_LOCALS,
  "--merge-blocks",
  "--remove-unused-brs",
  "--duplicate-function-elimination",
  "--optimize-instructions",
  ...FOLD,
  ...TIDY_LOCALS,
  ...FOLD,
  "--duplicate-function-elimination",
  "--reorder-functions-by-name",
  "--strip-debug",
];

/**
 * Brings engines up to date, installing the prerequisites first.
 * @param {EngineName[]} [names]
 * @param {BuildOptions} [options]
 */
export async function buildEngines(names = ENGINE_NAMES, options = {}) {
  const { profile = "wasm", optimise = true, onProgress } = options;
  await prepare();
  say(`building ${names.map((name) => CRATES[name]).join(", ")}`);
  // Both builds must end before a failure is reported, and a cause that they share is only reported once.
  const [engines, xtask] = await Promise.allSettled([compile(names, profile, onProgress), compileXtask()]);
  clearProgress();
  if (engines.status === "rejected") throw engines.reason;
  if (xtask.status === "rejected") throw xtask.reason;

  const tools = { xtask: xtask.value, completion: await bundleCompletion() };
  mkdirSync(OUT, { recursive: true });
  await Promise.all(names.map((name) => install(name, profile, optimise, tools)));
}

/**
 * Builds the engines for a test runner that is started directly. With PLAYGROUND_DEV, it shares the build of
 * `npm run dev`, and only builds the main engine unless the variable is `all`.
 */
export function buildTestEngines() {
  const { PLAYGROUND_DEV } = process.env;
  if (!PLAYGROUND_DEV) return buildEngines();

  const names = ENGINE_NAMES.filter((name) => name === "engine" || PLAYGROUND_DEV === "all");
  return buildEngines(names, { profile: "dev-wasm", optimise: false });
}

/**
 * Returns true if an engine's files exist. They may be out of date.
 * @param {EngineName} name
 */
export function isBuilt(name) {
  return [`${name}.js`, `${name}_bg.wasm`].every((file) => existsSync(path.join(OUT, file)));
}

/**
 * Loads a built engine into this process, and returns its classes and its memory.
 * @param {EngineName} [name]
 * @param {string} [instance] each different name gives an engine with its own memory
 */
export async function loadEngine(name = "engine", instance = "") {
  const url = pathToFileURL(path.join(OUT, `${name}.js`));
  url.search = instance;
  const bindings = await import(url.href);
  const { memory } = bindings.initSync({ module: readFileSync(path.join(OUT, `${name}_bg.wasm`)) });
  return { ...bindings, memory };
}

/**
 * Builds xtask and returns its path. The engines call it at the same time, which isn't safe with `cargo run`: on macOS,
 * each of those replaces the executable that another may be starting.
 */
function compileXtask() {
  const command = ["cargo", "build", ...locked, "--package", "xtask", "--profile", "tools"];
  /** @type {string[]} */
  const errors = [];

  return buildProgram("xtask", command, (line) => errors.push(line)).catch((error) => {
    throw new UserError([error.message, ...errors].join("\n"));
  });
}

/**
 * @param {EngineName[]} names
 * @param {string} profile
 * @param {BuildOptions["onProgress"]} onProgress
 */
function compile(names, profile, onProgress) {
  const packages = names.flatMap((name) => ["--package", CRATES[name]]);
  const command = ["cargo", "build", ...locked, ...packages, "--profile", profile, "--target", WASM_TARGET];

  return run(command, {
    env: { CARGO_ENCODED_RUSTFLAGS: compilerFlags(), ...WITH_PROGRESS },
    onStderr(line) {
      const status = cargoStatus(line);
      if (!status && line) print(line, process.stderr);
      if (!status?.text) return;

      const { text, done, total } = status;
      showProgress(total && done === total - 1 ? "optimising and linking, the longest step" : text);
      if (total) onProgress?.(done, total);
    },
  });
}

/** Panic messages contain source paths. Removing Cargo's home folder from them makes the build reproducible. */
function compilerFlags() {
  const { RUSTFLAGS = "" } = process.env;
  const remap = `--remap-path-prefix=${path.join(cargoHome, "registry", "src")}=crates`;
  return [...RUSTFLAGS.split(" ").filter(Boolean), remap].join("\x1f");
}

/**
 * Bundles complete-bindings.js for appending to the generated bindings. It can't be imported instead, because the page
 * gets a fresh instance of an engine by loading the bindings again as a standalone file.
 * @returns {Promise<string>}
 */
async function bundleCompletion() {
  const { build } = await import("vite"); // it may only just have been installed
  const entry = at("www", "engine", "bindings", "complete-bindings.js");
  const { NODE_ENV } = process.env;
  const [{ output }] = /** @type {*} */ (
    await build({
      configFile: false,
      logLevel: "warn",
      build: {
        target: BUILD_TARGET,
        lib: { entry, formats: ["iife"], name: "completeBindings" },
        write: false,
      },
    })
  );
  if (NODE_ENV === undefined) delete process.env.NODE_ENV; // Vite's build sets it, which would affect a dev server
  return output[0].code;
}

/**
 * Turns a compiled engine into its two files in www/wasm. The results are cached next to Cargo's output.
 * @param {EngineName} name
 * @param {string} profile
 * @param {boolean} optimise
 * @param {{ xtask: string, completion: string }} tools xtask's path, and the code to append to the bindings
 */
async function install(name, profile, optimise, { xtask, completion }) {
  const folder = cargoOutput(WASM_TARGET, profile);
  const compiled = path.join(folder, `${CRATES[name].replaceAll("-", "_")}.wasm`);
  const bound = path.join(folder, "bound", `${name}_bg.wasm`);
  const optimised = path.join(folder, "bound", `${name}_opt.wasm`);
  const hash = hashOf(readFileSync(compiled), readFileSync(at("package-lock.json")), ...WASM_OPT_PASSES);
  await make(bound, hash, [xtask, "bindgen", compiled, path.dirname(bound), name]);
  if (optimise) {
    await make(optimised, hash, [
      ...packageCommand("binaryen", "bin", "wasm-opt"),
      ...WASM_OPT_PASSES,
      bound,
      "-o",
      optimised,
    ]);
  }
  const bindings = readFileSync(path.join(folder, "bound", `${name}.js`), "utf8");
  const classes = Array.from(bindings.matchAll(/^export class (\w+)/gm), ([, className]) => className);
  publish(`${name}_bg.wasm`, readFileSync(optimise ? optimised : bound));
  publish(
    `${name}.js`,
    Buffer.from(`${bindings}\n${completion}completeBindings({ ${classes.join(", ")} });\n`),
  );
  publish(`${name}.d.ts`, readFileSync(path.join(folder, "bound", `${name}.d.ts`)));
}

/**
 * Runs the command that makes a file, unless the file was last made from inputs with the same hash.
 * @param {string} file
 * @param {string} hash
 * @param {string[]} command
 */
async function make(file, hash, command) {
  if (existsSync(file) && readOr(`${file}.hash`) === hash) return;
  await run(command);
  writeFileSync(`${file}.hash`, hash);
}

/**
 * Replaces a file in www/wasm atomically, because a server may be reading it. An unchanged file is left alone so that
 * the dev server doesn't reload the page.
 * @param {string} name
 * @param {Buffer} content
 */
function publish(name, content) {
  const file = path.join(OUT, name);
  if (existsSync(file) && readFileSync(file).equals(content)) return;
  const temporary = `${file}.${process.pid}`;
  writeFileSync(temporary, content);
  renameSync(temporary, file);
}
