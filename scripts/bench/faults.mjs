// Leaves the page's “Random faults” on for a simulated hour with each protocol, in Node. Crashes make a few events
// far bigger than the rest, so this reports the slowest call, which is how long the page would freeze.

import { linesOf } from "../../www/playground/modes/chaos/chaos.js";
import { hash32 } from "../../www/playground/search/shuffle.js";
import { loadEngine } from "../build/engine.mjs";

/** @import { Run } from "../../www/engine/types" */

const PROTOCOLS = ["raft", "paxos", "multi-paxos", "zab"];
const MINUTE = 60_000_000;
const DURATION = 60 * MINUTE;

/** The shortest time between two faults and the most that is added to it, in microseconds, as on the page. */
const MIN_DELAY = 200_000;
const MAX_EXTRA_DELAY = 600_000;

/** Keeps the most processor time that any call took, so that other work on the machine doesn't count. */
class Slowest {
  milliseconds = 0;

  /**
   * @template T
   * @param {() => T} call
   */
  time(call) {
    const before = process.cpuUsage();
    const result = call();
    this.milliseconds = Math.max(this.milliseconds, process.cpuUsage(before).user / 1e3);
    return result;
  }
}

/**
 * Plays until the time is up, or the run reaches its limit on events or actions.
 * @param {Run} run
 * @param {number} [duration] in microseconds
 */
export function playWithFaults(run, duration = DURATION) {
  const advancing = new Slowest();
  const describing = new Slowest();
  let drawn = 0;
  const draw = (end) => hash32(1, ++drawn) % end;

  let at = 0;
  let frame = run.frame();
  while (at < duration) {
    const faultAt = at + MIN_DELAY + draw(MAX_EXTRA_DELAY);
    const from = frame.position;
    at = advancing.time(() => run.run(faultAt));
    frame = describing.time(() => run.frame());
    // Playback may stop at any moment in between, so each needs a caption.
    describing.time(() => run.moments(from, frame.position));
    if (at < faultAt) break;

    const lines = linesOf(frame, draw);
    try {
      for (const line of lines) advancing.time(() => run.act(line));
    } catch (error) {
      console.log(`stopped after ${Math.round(at / MINUTE)} min: ${error.message ?? error}`);
      break;
    }
  }
  return { advancing, describing, frame, at };
}

/** @param {import("./measure.mjs").Table} table */
export async function measureFaults(table) {
  const { Run } = await loadEngine();
  for (const protocol of PROTOCOLS) {
    const run = Run.fromText(`consensus 1\nprotocol ${protocol}\nservers 5\n`);
    const { advancing, describing, frame, at } = playWithFaults(run);
    run.free();

    table.row(`${protocol}: simulated time`, at / MINUTE, "min");
    table.row("  events", frame.position);
    table.row("  slowest call to describe the run", describing.milliseconds, "ms");
    table.row("  slowest call to advance it", advancing.milliseconds, "ms");
  }
}
