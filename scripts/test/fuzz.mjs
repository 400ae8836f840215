// Fuzzes the scenario text and link parsers with libFuzzer on stable Rust. Nightly Rust and cargo-fuzz aren't
// needed, because all they would add is the coverage instrumentation flags below.

import { mkdirSync, readdirSync } from "node:fs";
import path from "node:path";
import { at, exitCode, locked, output, say, target } from "../tools.mjs";
import { add, NONE, runTests } from "./tally.mjs";

const TARGETS = ["text", "link"];
const folder = at("tests", "rust", "fuzz");
const built = path.join(target, "fuzz");

const COUNTERS = [
  "-Cpasses=sancov-module",
  "-Cllvm-args=-sanitizer-coverage-level=4",
  "-Cllvm-args=-sanitizer-coverage-inline-8bit-counters",
  "-Cllvm-args=-sanitizer-coverage-pc-table",
  "-Cllvm-args=-sanitizer-coverage-trace-compares",
];

/**
 * Fuzzes each parser for the given time, counting each as one test. If libFuzzer can't be built, this prints
 * a warning and runs the ordinary Rust tests that mutate the corpus instead.
 * @param {number} seconds
 */
export async function fuzz(seconds) {
  const host = /^host: (.+)$/m.exec(output(["rustc", "-vV"]) ?? "")?.[1] ?? "";
  // Don't pass --locked: the fuzz crate's lock file must be free to follow the workspace's dependencies.
  const build = (...what) =>
    exitCode(["cargo", "build", "--release", "--quiet", "--target", host, "--target-dir", built, ...what], {
      env: { RUSTFLAGS: COUNTERS.join(" ") },
      cwd: folder,
    });
  // Build libFuzzer separately, so that a compile error in our own code fails instead of skipping the
  // fuzzing.
  if ((await build("--package", "libfuzzer-sys")) !== 0) return withoutFuzzer();
  if ((await build("--bins")) !== 0) return { passed: 0, failed: 1 };
  let tally = NONE;
  for (const name of TARGETS)
    tally = add(tally, await search(path.join(built, host, "release", name), name, seconds));
  return tally;
}

/**
 * Fuzzes one target. New inputs are saved for the next run, and failing inputs are saved for debugging.
 * @param {string} program
 * @param {string} name
 * @param {number} seconds
 */
async function search(program, name, seconds) {
  const found = path.join(built, "found", name);
  const broken = path.join(built, "broken", name);
  for (const directory of [found, broken]) mkdirSync(directory, { recursive: true });
  say(`fuzzing the ${name} parser for ${seconds} s`);
  const settings = [
    `-max_total_time=${seconds}`,
    "-max_len=8192",
    "-timeout=20",
    "-rss_limit_mb=2048",
    "-verbosity=0",
    "-print_funcs=0",
    "-print_final_stats=1",
    `-dict=${path.join(folder, "words.dict")}`,
    `-artifact_prefix=${broken}${path.sep}`,
  ];
  const seeds = path.join(folder, "corpus", name);
  const code = await exitCode([program, ...settings, found, seeds]);
  if (code === 0) return { passed: 1, failed: 0 };
  const inputs = readdirSync(broken).map((file) => path.relative(at(), path.join(broken, file)));
  console.error(
    `✗ the ${name} parser failed on ${inputs.join(", ")}. Fix the bug and add the input to tests/rust/fuzz/corpus.`,
  );
  return { passed: 0, failed: 1 };
}

async function withoutFuzzer() {
  say(
    "NOT fuzzing: libFuzzer can't be built (it needs a C++ compiler). Testing mutations of the corpus instead",
  );
  return runTests(["cargo", "test", ...locked, "--test", "rust", "parsers"]);
}
