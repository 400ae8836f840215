// Plays random faults late in a run, where the player only fetches the latest part of the history.

import { expect, test, vi } from "vitest";
import { playWithFaults } from "../../../scripts/bench/faults.mjs";
import { Chaos } from "../../../www/playground/modes/chaos/chaos.js";
import { momentsOf } from "../../../www/views/timeline/moments.js";
import { thinned } from "../../../www/views/timeline/thinned.js";
import { Run } from "../engines.js";
import { connectTo, openPlayer } from "./open-player.js";

const LATE = 31_000_000;

/** Returns the parts of a history that the timelines draw. Operations come in no particular order. */
function drawn({ to, lanes, marks, actions, ops }) {
  return { to, lanes, marks, actions, ops: ops.toSorted((a, b) => a.client - b.client || a.seq - b.seq) };
}

test("late in a run, frames and faults extend the history instead of fetching all of it", async () => {
  const player = await openPlayer(connectTo(Run), "consensus 1\nprotocol raft\nservers 5\n");
  await player.move((cursor) => cursor.runTo(LATE));
  const { run } = player;
  const requests = vi.spyOn(run, "all");
  const chaos = new Chaos(player, 1);

  async function playAndCompare(ticks) {
    requests.mockClear();
    player.setSpeed(8, true);
    player.play();
    for (let tick = 0; tick < ticks; tick += 1) {
      await player.tick(100);
      await chaos.injectIfDue();
    }

    const windows = requests.mock.calls.flat(2).filter(([method]) => method === "window");
    expect(Math.min(...windows.map(([, [from]]) => from))).toBeGreaterThanOrEqual(LATE);
    expect(drawn(run.window)).toEqual(drawn(await run.do("window", 0, run.window.to, 1, "time")));
  }

  await playAndCompare(60);
  expect(run.window.actions.length).toBeGreaterThan(10);

  // Playing the past again keeps the future, until a fault replaces it.
  await player.scrub(LATE + 2_000_000);
  await playAndCompare(3);
  chaos.scheduleNextFault();
  await playAndCompare(10);
  expect(run.window.to).toBeLessThan(LATE + 5_000_000);
});

test("a thinned history is much shorter, and has the same latest moments", () => {
  const run = Run.fromText("consensus 1\nprotocol raft\nservers 3\n");
  const { at, frame } = playWithFaults(run, 12 * LATE);
  const window = run.window(0, at, 1, "time");
  const momentsIn = (window) => momentsOf({ window, frame, info: run.info(), playhead: at });

  const thin = thinned(window);
  expect(thin.lanes.length).toBeLessThan(window.lanes.length / 2);
  expect(momentsIn(thin)).toEqual(momentsIn(window));
  run.free();
});
