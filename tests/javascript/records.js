// Loads the native engine's recordings (tests/rust/cross_platform.rs, tests/rust/golden.rs), which the
// WebAssembly engine must reproduce in Node and in every browser.

import { existsSync, readFileSync } from "node:fs";
import { root, scenarios } from "./engines.js";

/** @typedef {{ summary: string, events: number, source: [method: string, args: string[]], name: string }} Recorded */

const read = (path) => readFileSync(new URL(path, root), "utf8");

/** Parses a recording. Each line has a fingerprint, an event count, a trace checksum and the run's source. */
function lines(path) {
  const split = (line) => /^((\w+) +(\d+) (\w+)) (.+)$/.exec(line);
  return read(path)
    .trimEnd()
    .split("\n")
    .map((line) => {
      const [, , fingerprint, events, sum, what] = split(line);
      return { summary: `${fingerprint} ${events} ${sum}`, events: Number(events), what };
    });
}

/**
 * Returns the generated scenarios, as links.
 * @returns {Recorded[]}
 */
export function generatedRecords() {
  return lines("tests/data/expected/cross-platform.txt").map(({ what, ...record }) => ({
    ...record,
    source: ["fromLink", [what]],
    name: what,
  }));
}

/**
 * Returns the lessons, counterexamples and most golden runs, as text.
 * @returns {Recorded[]}
 */
export function checkedInRecords() {
  return lines("tests/data/expected/fingerprints.txt").map(({ what, ...record }) => ({
    ...record,
    source: ["fromText", [read(what)]],
    name: what,
  }));
}

/** Returns the published links, each with the fingerprint and the number of events that it had when it was frozen. */
export function frozenLinks() {
  const blocks = read("tests/data/frozen/links/links.txt").split("\n\n");
  const entries = blocks.filter((block) => !block.startsWith("#"));
  return entries.map((entry) => {
    const [name, link, summary] = entry.split("\n");
    const [fingerprint, events] = summary.split(/ +/);
    return { name, link, fingerprint, events: Number(events) };
  });
}

/** Returns the golden runs that have a full recorded trace. */
export function goldenRecords() {
  const traceOf = (path) => path.replace("behaviours", "expected/traces").replace(/scenario$/, "trace");
  const traced = scenarios("tests/data/behaviours").filter(({ path }) =>
    existsSync(new URL(traceOf(path), root)),
  );
  return traced.map(({ path, text }) => {
    const [events, outcome] = read(traceOf(path)).split("\n\n");
    const fingerprint = outcome.trimEnd().split("\n").at(-1).split(" ")[1];
    return { name: path, source: ["fromText", [text]], trace: events.split("\n"), fingerprint };
  });
}

/**
 * Returns a trace's checksum (32-bit FNV-1a), computed the same way as in the native tests.
 * @param {string[]} trace
 */
export function checksumOf(trace) {
  const bytes = new TextEncoder().encode(trace.map((line) => `${line.trimEnd()}\n`).join(""));
  const sum = bytes.reduce((sum, byte) => Math.imul(sum ^ byte, 0x01000193), 0x811c9dc5 | 0);
  return (sum >>> 0).toString(16).padStart(8, "0");
}
