// Measures how quickly the production engine can seek within a long run and describe a moment, in Node.

import { momentOf } from "../../www/package/cli/picture.js";
import { loadEngine } from "../build/engine.mjs";
import { atMost, bestOf, bestP95, RUNS, seededRandom } from "./measure.mjs";
import { busy, CROWD, CROWDED_AT, crowded, EVENTS } from "./scenarios.mjs";

/** @param {import("./measure.mjs").Table} table */
export async function measureEngine(table) {
  const { Run, memory } = await loadEngine();
  const bytes = () => memory.buffer.byteLength;
  const run = Run.fromText(busy());
  const start = performance.now();
  run.seek(EVENTS);
  table.row("play, trace and check 200,000 events", performance.now() - start, "ms");
  table.row("  engine memory", bytes() / 1e6, "MB");
  const random = seededRandom(EVENTS);
  const seek = bestP95(200, () => run.seek(random() + 1));
  table.row("  random seek, p95", seek, "ms", atMost(16));
  table.row("  engine memory after 1,000 seeks", bytes() / 1e6, "MB");
  run.seek(EVENTS);
  table.row(
    "  snapshot of the last moment, p95",
    bestP95(5, () => run.frame()),
    "ms",
  );
  run.free();
  measureFrame(table, Run);
  measureEnd(table, Run);
}

/**
 * Times how `picture` and `transcript` reach the end of a busy run, when they aren't told its time.
 * @param {import("./measure.mjs").Table} table
 * @param {import("../../www/engine/types").RunConstructor} Run
 */
function measureEnd(table, Run) {
  /** @type {(commands: number, where?: string) => () => void} */
  const task = (commands, where) => () => {
    const run = Run.fromText(busy(commands));
    momentOf(run, where);
    run.free();
  };

  const [usual, large, withTime] = bestOf([task(240), task(2_400), task(2_400, "241s")], RUNS);
  table.row("a picture of 2,400 commands, relative to --at", large / withTime, "×", atMost(1.5));
  table.row("  relative to 240 commands", large / usual, "×", atMost(15));
}

/**
 * Times `frame()` with many messages in flight.
 * @param {import("./measure.mjs").Table} table
 * @param {{ fromText(text: string): import("../../www/engine/types").Run }} Run
 */
function measureFrame(table, Run) {
  const run = Run.fromText(crowded());
  run.seekTime(CROWDED_AT);
  const flights = run.frame().messages.length;
  if (flights < CROWD) throw new Error(`only ${flights} messages are in flight`);
  const took = bestP95(200, () => run.frame());
  table.row(`snapshot of 9 servers and ${flights} messages, p95`, took, "ms", atMost(8));
  run.free();
}
