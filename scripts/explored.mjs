// Measures how quickly the random search finds a counterexample when a safety rule is switched off.
//
// `node scripts/explored.mjs [RULE|PROTOCOL]...` prints a row for each safety rule. By default, the
// CLI searches on one thread. With `--page`, the WebAssembly
// engine searches on two threads, as it does in the page, and the time to the first result is measured.
//
// Each rule is searched with several seeds. A row shows the median and maximum wall-clock time, which run
// found the violation, and that run's length in moves before and after shrinking. For comparison, it also
// shows the length of the shortest scenario for the rule in tests/data/counterexamples. The CPU times are summed
// over all threads, and are more reliable than wall-clock times on a busy machine.

import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { loadavg } from "node:os";
import path from "node:path";
import { Worker } from "node:worker_threads";
import { buildEngines } from "./build/engine.mjs";
import { buildCli } from "./cargo.mjs";
import { listFiles } from "./files.mjs";
import { NONE } from "./test/tally.mjs";
import { at, locked, main, output, readText, run, say } from "./tools.mjs";

/** @typedef {{ protocol: string, name: string }} Rule */
/** @typedef {{ instead: string, run: number, before: number, after: number }} Found */
/** @typedef {(rule: Rule, seed: number) => Promise<{ found?: Found, cpu: number }>} Search */

const SEEDS = Number(process.env.SEEDS ?? 3);
const RUNS = 200_000;

/** A search fails if it takes longer than MAX_SECONDS, and is killed after TIMEOUT_SECONDS. */
const MAX_SECONDS = 30;
const TIMEOUT_SECONDS = 120;

/** The number of search workers and the runs per worker, as in www/playground/modes/counterexample. */
const WORKERS = 2;
const PAGE_RUNS = 10_000;

const TITLES = [
  "protocol",
  "rule",
  "median s",
  "max s",
  "run",
  "moves",
  "shrunk",
  "written",
  "median cpu s",
  "max cpu s",
  "verdict",
];

/**
 * Searches with the CLI.
 * @param {string} program
 * @param {Rule} rule
 * @param {number} seed
 */
async function searchWithCli(program, rule, seed) {
  const args = ["explore", rule.protocol, "--without", rule.name, "--runs", RUNS, "--seed", seed, "--json"];
  const { line, cpu } = await lastLine(program, args.map(String));
  return { found: JSON.parse(line || "{}").found, cpu };
}

/**
 * Searches the way the page does, and returns the first result from any worker.
 * @param {Rule} rule
 * @param {number} nth the number of this attempt, from 1
 */
async function searchLikePage(rule, nth) {
  const before = process.cpuUsage();
  const order = { protocol: rule.protocol, without: [rule.name], runs: PAGE_RUNS };
  const workers = Array.from({ length: WORKERS }, (_, n) => {
    const workerData = { ...order, seed: (nth - 1) * WORKERS + 1 + n };
    return new Worker(new URL("./explored/search.mjs", import.meta.url), { workerData });
  });
  const ends = workers.map(
    (worker) =>
      new Promise((resolve, reject) => {
        worker.on("error", reject);
        worker.on("message", ({ stand, found }) => {
          if (stand === "found") resolve(found);
          if (stand === "nothing") reject(new Error("nothing was found"));
        });
      }),
  );
  let timer;
  const timeout = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error("the search timed out")), TIMEOUT_SECONDS * 1000);
  });
  const found = await Promise.race([Promise.any(ends), timeout]).catch(() => undefined);
  clearTimeout(timer);
  const { user, system } = process.cpuUsage(before);
  await Promise.all(workers.map((worker) => worker.terminate()));
  return { found, cpu: (user + system) / 1e6 };
}

/**
 * Runs one search and returns its measurements.
 * @param {Search} search
 * @param {Rule} rule
 * @param {number} seed
 */
async function measure(search, rule, seed) {
  const start = performance.now();
  const { found, cpu } = await search(rule, seed);
  return {
    seconds: (performance.now() - start) / 1000,
    cpu,
    isIntended: found?.instead === "", // it violated the intended invariant rather than another one
    run: found?.run ?? Number.NaN,
    before: found?.before ?? Number.NaN,
    after: found?.after ?? Number.NaN,
  };
}

/**
 * Runs a program and returns its last line of output (empty on a timeout) and its CPU time.
 * @param {string} program
 * @param {string[]} args
 * @returns {Promise<{ line: string, cpu: number }>}
 */
function lastLine(program, args) {
  const before = childCpuSeconds();
  const child = spawn(program, args, { stdio: ["ignore", "pipe", "inherit"] });
  const timer = setTimeout(() => child.kill(), TIMEOUT_SECONDS * 1000);
  let line = "";
  let rest = "";
  child.stdout.setEncoding("utf8");
  child.stdout.on("data", (text) => {
    const lines = (rest + text).split("\n");
    rest = lines.pop();
    line = lines.pop() ?? line;
  });
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (_, signal) => {
      clearTimeout(timer);
      resolve({ line: signal ? "" : line, cpu: childCpuSeconds() - before });
    });
  });
}

/** Returns the CPU seconds used by child processes that have exited, or NaN if /proc isn't available. */
function childCpuSeconds() {
  try {
    const fields = readFileSync("/proc/self/stat", "utf8").split(")").pop().trim().split(" ");
    return (Number(fields[13]) + Number(fields[14])) / 100; // cutime and cstime, in 1/100 s
  } catch {
    return Number.NaN;
  }
}

/**
 * Returns the length of the shortest scenario for a rule in tests/data/counterexamples, ignoring the header,
 * captions and expectations.
 * @param {Rule} rule
 */
function storedCounterexampleLength({ protocol, name }) {
  const folder = at("tests", "data", "counterexamples");
  const files = listFiles(path.join(folder, protocol), ".scenario");
  const texts = files.map((file) => readText(path.join(folder, protocol, file)));
  const written = texts.filter((text) => text.split("\n").includes(`without ${name}`));
  const steps = (text) =>
    text
      .slice(text.indexOf("\n\n"))
      .split("\n")
      .filter((line) => line.trim() && !/^(caption|expect) /.test(line)).length;
  return Math.min(...written.map(steps));
}

/** @param {number[]} numbers */
const median = (numbers) => numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)];

/**
 * Searches for one rule with every seed, and returns the cells of its row.
 * @param {Search} search
 * @param {Rule} rule
 */
async function row(search, rule) {
  const seen = [];
  for (let seed = 1; seed <= SEEDS; seed += 1) seen.push(await measure(search, rule, seed));
  const of = (key) => median(seen.map((figures) => figures[key]));
  const maxOf = (key) => Math.max(...seen.map((figures) => figures[key]));
  const slowest = maxOf("seconds");
  const isIntended = seen.every((figures) => figures.isIntended);
  const verdict = isIntended ? (slowest <= MAX_SECONDS ? "found" : "SLOW") : "NOT FOUND";
  const figures = [of("seconds").toFixed(2), slowest.toFixed(2), of("run"), of("before"), of("after")];
  const cpu = [of("cpu"), maxOf("cpu")].map((seconds) => seconds.toFixed(2));
  return [rule.protocol, rule.name, ...figures, storedCounterexampleLength(rule), ...cpu, verdict].map(
    String,
  );
}

/**
 * @param {string[]} cells
 * @param {number[]} widths
 */
function line(cells, widths) {
  return cells.map((cell, n) => (n < 2 ? cell.padEnd(widths[n]) : cell.padStart(widths[n]))).join("  ");
}

/**
 * Searches for a counterexample to each safety rule, and prints the table.
 * @param {string[]} args the rules or protocols to search (all by default), and optionally `--page`
 */
async function measureSearches(args = []) {
  const named = args.filter((word) => !word.startsWith("--"));
  const page = args.includes("--page");
  const program = await buildCli(["cargo", "build", "--release", ...locked, "-p", "cli"]);
  if (page) await buildEngines(["engine"]);
  const search = page ? searchLikePage : (rule, seed) => searchWithCli(program, rule, seed);
  const rules = JSON.parse(output([program, "rules", "--json"]) ?? "[]").filter(
    ({ kind, protocol, name }) =>
      kind === "safety" && (named.length === 0 || named.includes(protocol) || named.includes(name)),
  );
  const where = page ? `${WORKERS} workers` : "one thread";
  say(`searching on ${where} with ${SEEDS} seeds per rule (load average ${loadavg()[0].toFixed(2)})\n`);
  const widths = TITLES.map((title) => title.length);
  for (const { protocol, name } of rules)
    [widths[0], widths[1]] = [Math.max(widths[0], protocol.length), Math.max(widths[1], name.length)];
  console.log(line(TITLES, widths));
  let tally = NONE;
  for (const rule of rules) {
    const cells = await row(search, rule);
    console.log(line(cells, widths));
    const passed = Number(cells.at(-1) === "found");
    tally = { passed: tally.passed + passed, failed: tally.failed + 1 - passed };
  }
  return tally;
}

await main(async (args) => {
  const { failed } = await measureSearches(args);
  process.exitCode = failed > 0 ? 1 : 0;
});
