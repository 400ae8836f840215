import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { Connection } from "../../../www/engine/connection.js";
import { Superseded } from "../../../www/engine/errors.js";
import { MainThreadHost } from "../../../www/engine/main-thread-host.js";
import { shareHost } from "../../../www/engine/shared-host.js";
import { OpenRun } from "../../../www/views/player/open-run.js";
import { Run } from "../engines.js";
import { openPlayer } from "./open-player.js";

const CLUSTER = "consensus 1\nprotocol raft\n";
const ENDLESS = "a scenario that never opens";
/** Acting in the past starts a branch. */
const BRANCH = [
  ["seekTime", [2_000]],
  ["crash", ["n1"]],
  ["seekTime", [1_000]],
  ["crash", ["n2"]],
];

const liveHosts = new Set();

function startHost() {
  const engine = new MainThreadHost(Run);
  liveHosts.add(engine);
  return {
    call: (run, calls) => (calls[0][1]?.[0] === ENDLESS ? new Promise(() => {}) : engine.call(run, calls)),
    close() {
      engine.close();
      liveHosts.delete(engine);
    },
  };
}

describe.each([
  ["on the page", startHost],
  ["in a figure", (alone) => shareHost(alone, startHost)],
])("%s", (_, start) => {
  let connection;
  let run;

  beforeEach(async () => {
    connection = new Connection(start);
    ({ run } = await openPlayer(connection, CLUSTER));
    vi.useFakeTimers();
  });

  afterEach(() => {
    connection.close();
    expect(liveHosts.size).toBe(0);
  });

  async function cancelSlowOpening() {
    const opening = new OpenRun().open(connection, { text: ENDLESS });
    connection.cancelSlowOpenings();
    await Promise.all([expect(opening).rejects.toThrow(Superseded), vi.runAllTimersAsync()]);
  }

  test("cancelling a slow opening keeps another run's branches", async () => {
    await run.all(BRANCH);
    await cancelSlowOpening();
    expect(await run.do("branches")).toHaveLength(2);
    expect(liveHosts.size).toBe(1);
  });

  test("cancelling keeps a branch that was still being made when the opening began", async () => {
    await Promise.all([run.all(BRANCH), cancelSlowOpening()]);
    expect(await run.do("branches")).toHaveLength(2);
  });

  test("a run comes back from a crash with its branches, at its moment", async () => {
    await run.all(BRANCH);
    const reading = [["frame"], ["branches"], ["namedBranches"]];
    const before = await run.all([["seekTime", [900_000]], ...reading]);

    for (const host of liveHosts) host.died = "it crashed";
    expect(await run.all(reading)).toEqual(before.slice(1));
  });

  test("it stays past a pause that has the same time", async () => {
    await run.do("fromText", `${CLUSTER}run 1s\ncaption "One"\nstop\ncaption "Two"\nrun 1s\n`);
    const moves = [["seekTime", [1_000]], ["crash", ["n1"]], ["seekLine", [3]], ["frame"]];
    const before = (await run.all(moves)).at(-1);

    for (const host of liveHosts) host.died = "it crashed";
    expect(await run.do("frame")).toEqual(before);
  });
});
