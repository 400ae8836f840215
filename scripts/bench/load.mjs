// Benchmarks the simulator in WebAssembly, in both Node and Chromium. The baseline is a bare event loop in
// the same module (tests/benches/load).

import { readFileSync } from "node:fs";
import { WASM_OPT_PASSES } from "../build/engine.mjs";
import { cargoOutput } from "../cargo.mjs";
import { WASM_TARGET } from "../toolchain.mjs";
import { locked, packageCommand, run, say } from "../tools.mjs";
import { atLeast, atMost, bestOf, TURNS } from "./measure.mjs";

/** @import { Table } from "./measure.mjs" */

/** The work per timed round: events for the baseline, and simulated seconds for a cluster. */
const EVENTS = 100_000;
const SECONDS = 50;

/** The protocols, in the same order as in `exports.rs`. The others are compared with the first. */
const PROTOCOLS = ["Raft", "Multi-Paxos", "ZAB"];

/** The target for another protocol's time per event, as a multiple of the first protocol's. */
const MAX_RATIO = 1.5;

/** Compiles the workloads with the production engine's settings, and returns the module's path. */
export async function buildWorkloads() {
  say("compiling the benchmark workloads to WebAssembly");
  await run(["cargo", "build", ...locked, "-p", "load", "--profile", "wasm", "--target", WASM_TARGET]);
  const compiled = cargoOutput(WASM_TARGET, "wasm", "load.wasm");
  const optimised = cargoOutput("load.wasm");
  await run([
    ...packageCommand("binaryen", "bin", "wasm-opt"),
    ...WASM_OPT_PASSES,
    compiled,
    "-o",
    optimised,
  ]);
  return optimised;
}

/**
 * Times a module's workloads. This function's source is also sent to the browser, so it must be
 * self-contained.
 * @param {Record<string, (...args: number[]) => number>} loads the module's exports
 * @param {typeof bestOf} timer
 * @param {number} events
 * @param {number} seconds
 * @param {string[]} protocols
 */
function timeWorkloads(loads, timer, events, seconds, protocols) {
  const tasks = protocols.flatMap((_, index) => [
    () => loads.unwatched(index, seconds),
    () => loads.checked(index, seconds),
  ]);
  const [bare, ...times] = timer([() => loads.heap_loop(events), ...tasks]);
  const clusters = protocols.map((name, index) => ({
    name,
    unwatched: times[2 * index],
    checked: times[2 * index + 1],
    happened: loads.unwatched(index, seconds),
    sent: loads.messages(index, seconds),
  }));
  return { bare, clusters };
}

/**
 * Adds the timings to the table.
 * @param {Table} table
 * @param {string} where
 * @param {ReturnType<typeof timeWorkloads>} timings
 */
function report(table, where, { bare, clusters }) {
  const [{ unwatched, checked, happened, sent }, ...others] = clusters;
  const baseline = (bare * 1e6) / EVENTS;
  const each = (milliseconds) => (milliseconds * 1e6) / happened;
  table.row(`${where}: baseline event loop, per event`, baseline, "ns");
  table.row("  5 servers, unchecked, per event", each(unwatched), "ns");
  table.row("  5 servers, unchecked, messages per second", (sent / unwatched) * 1e3);
  table.row("  5 servers, checked, per event", each(checked), "ns");
  table.row("    relative to the baseline", each(checked) / baseline, "", atMost(13));
  table.row("    simulated seconds per second (goal: 5,000)", (SECONDS / checked) * 1e3, "", atLeast(1_000));
  for (const other of others) {
    const multiple = (time, own) => time / other.happened / (own / happened);
    table.row(`  ${other.name}, same workload: events per simulated second`, other.happened / SECONDS);
    table.row(
      `    unchecked, time per event relative to ${PROTOCOLS[0]}`,
      multiple(other.unwatched, unwatched),
      "",
      atMost(MAX_RATIO),
    );
    table.row(
      `    checked, time per event relative to ${PROTOCOLS[0]}`,
      multiple(other.checked, checked),
      "",
      atMost(MAX_RATIO),
    );
  }
}

/**
 * @param {Table} table
 * @param {string} module the path returned by `buildWorkloads`
 */
export function measureInNode(table, module) {
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(readFileSync(module)));
  report(table, "in Node", timeWorkloads(exports, bestOf, EVENTS, SECONDS, PROTOCOLS));
}

/**
 * @param {Table} table
 * @param {string} module the path returned by `buildWorkloads`
 * @param {import("@playwright/test").Page} page
 */
export async function measureInBrowser(table, module, page) {
  const source = `async ({ bytes, events, seconds, protocols }) => {
    const TURNS = ${TURNS};
    const code = Uint8Array.from(atob(bytes), (letter) => letter.charCodeAt(0));
    const { instance } = await WebAssembly.instantiate(code);
    return (${timeWorkloads})(instance.exports, ${bestOf}, events, seconds, protocols);
  }`;
  const bytes = readFileSync(module).toString("base64");
  const ask = JSON.stringify({ bytes, events: EVENTS, seconds: SECONDS, protocols: PROTOCOLS });
  report(table, "in Chromium", await page.evaluate(`(${source})(${ask})`));
}
