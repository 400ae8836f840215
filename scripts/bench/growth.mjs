// Measures how the production engine's costs grow from a run of the usual size to one of ten times that size, in Node.

import { loadEngine } from "../build/engine.mjs";
import { atMost, bestOf, RUNS } from "./measure.mjs";
import { overlappingReads, restarts } from "./scenarios.mjs";

/** @import { Table } from "./measure.mjs" */
/** @import { RunConstructor } from "../../www/engine/types" */

const TENFOLD = atMost(15);

/** @param {Table} table */
export async function measureGrowth(table) {
  const { Run } = await loadEngine();
  compare(table, "3,000 overlapping reads and writes", (scale) => play(Run, overlappingReads(300 * scale)));
  compare(table, "3,000 actions", (scale) => submit(Run, 300 * scale));

  for (const protocol of ["raft", "multi-paxos", "zab"]) {
    // A restart applies the whole log again, so ten times the writes and the restarts is a hundred times the work.
    compare(table, `${protocol}: 2,400 restarts after 5,000 writes`, (scale) =>
      play(Run, restarts(protocol, 5_000, 240 * scale)),
    );

    const scenario = (scale) => restarts(protocol, 500 * scale, 240 * scale);
    const [usual, large] = [await megabytesFor(scenario(1)), await megabytesFor(scenario(10))];
    table.row("  engine memory", large, "MB", atMost(200));
    table.row("  memory relative to a tenth of both", large / usual, "×", TENFOLD);
  }
}

/**
 * Times a task at both sizes.
 * @param {Table} table
 * @param {string} name describes the larger size
 * @param {(scale: number) => void} task
 */
function compare(table, name, task) {
  const [usual, large] = bestOf([() => task(1), () => task(10)], RUNS);
  table.row(name, large, "ms");
  table.row("  time relative to a tenth of that", large / usual, "×", TENFOLD);
}

/**
 * @param {RunConstructor} Run
 * @param {{ text: string, end: number }} scenario
 */
function play(Run, { text, end }) {
  const run = Run.fromText(text);
  run.seekTime(end);
  run.free();
}

/**
 * Submits one write after another, as a user would.
 * @param {RunConstructor} Run
 * @param {number} writes
 */
function submit(Run, writes) {
  const run = Run.fromText("consensus 1\nprotocol raft\n");
  for (let n = 0; n < writes; n += 1) {
    run.run(2_000_000 + n * 300_000);
    run.submit(`x=${n}`);
  }
  run.free();
}

/**
 * Returns the memory of an engine that has only played this scenario. WebAssembly never returns memory.
 * @param {{ text: string, end: number }} scenario
 */
async function megabytesFor(scenario) {
  const { Run, memory } = await loadEngine("engine", crypto.randomUUID());
  play(Run, scenario);
  return memory.buffer.byteLength / 1e6;
}
