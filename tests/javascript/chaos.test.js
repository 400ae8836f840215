// Runs chaos mode against the real engine. It must be deterministic, serve clients and violate no invariant.

import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { Chaos } from "../../www/playground/modes/chaos/chaos.js";
import { ChaosMode } from "../../www/playground/modes/chaos/mode.js";
import { Player } from "../../www/views/player/player.js";
import { open, root } from "./engines.js";

const { setDeadline } = Player.prototype;
const MINUTE = 60_000_000;

/** Runs a cluster with random faults for one simulated minute, the way the page's player does. */
async function playWith(protocol, seed, servers = 3) {
  const text = readFileSync(new URL(`www/content/starts/${protocol}.scenario`, root), "utf8").split(
    "\n\n",
    1,
  )[0];
  const run = await open(`${text}\nservers ${servers}\n`);
  const player = {
    setSpeed() {},
    setDeadline,
    isTicking: true,
    at: 0,
    frame: run.frame(),
    move: (make) => make({ frame: player.frame, act: ([method, args]) => run[method](...args) }),
  };
  const chaos = new Chaos(player, seed);
  while (player.at < MINUTE) {
    run.run(player.deadline);
    Object.assign(player, { frame: run.frame(), at: run.frame().at });
    await chaos.injectIfDue();
  }
  const faults = run.toText().match(/^(crash|pause|partition|cut) /gm) ?? [];
  return { fingerprint: run.fingerprint(), frame: run.frame(), faults: faults.length };
}

test.each(["raft", "multi-paxos", "zab"])(
  "%s keeps making progress under random faults",
  async (protocol) => {
    const { fingerprint, frame, faults } = await playWith(protocol, 1);
    expect(faults).toBeGreaterThan(15);
    expect(frame.checks.broken).toEqual([]);
    const { ops } = frame.clients[0];
    expect(ops.at(-1).seq, "the client keeps sending requests").toBeGreaterThan(15);
    expect(ops.map(({ outcome }) => outcome)).toContain("ok");
    expect((await playWith(protocol, 1)).fingerprint).toBe(fingerprint);
    expect((await playWith(protocol, 2)).fingerprint).not.toBe(fingerprint);
  },
);

test.each(["raft", "multi-paxos", "zab"])("a lone %s server fails and recovers", async (protocol) => {
  const { frame, faults } = await playWith(protocol, 1, 1);
  expect([frame.nodes.length, frame.checks.broken]).toEqual([1, []]);
  expect(faults).toBeGreaterThan(15);
});

test("ending random faults restores a constant playback rate", () => {
  const player = new Player(() => {});
  player.setSpeed(10, true);
  new Chaos(player, 1).end();
  expect([player.speed, player.hasEvenSpeed]).toEqual([10, true]);
});

test("ending chaos mode while a fault is being injected clears the player's deadline", async () => {
  const frame = {
    nodes: [
      { name: "n1", up: true },
      { name: "n2", up: true },
    ],
    clients: [],
    cuts: [],
  };
  const player = { setSpeed() {}, setDeadline, isTicking: true, at: 0, frame, move: async () => {} };
  const chaos = new Chaos(player, 1);
  player.at = player.deadline;
  const fault = chaos.injectIfDue();
  chaos.end();
  await fault;
  expect(player.deadline).toBe(Number.POSITIVE_INFINITY);
});

test.each([
  ["the run has ended", true, []],
  ["the engine refuses an action", false, [["Random faults stopped", "too many actions"]]],
])("random faults switch themselves off when %s", async (_, ended, failures) => {
  const frame = { nodes: [{ name: "n1", up: true }], clients: [], cuts: [], ended };
  const act = () => Promise.reject("too many actions");
  const player = {
    setSpeed() {},
    setDeadline,
    play() {},
    move: async (make) => make({ frame, act }),
    isTicking: true,
    at: 0,
    frame,
  };
  const page = { player, fail: vi.fn(), redraw() {} };
  const mode = new ChaosMode(page);
  mode.open();

  player.at = player.deadline;
  mode.onFrame(frame);
  await vi.waitFor(() => expect(mode.isOpen).toBe(false));
  expect([page.fail.mock.calls, player.deadline]).toEqual([failures, Number.POSITIVE_INFINITY]);
});
