import { expect, test } from "vitest";
import { loadEngine } from "../../../scripts/build/engine.mjs";
import { Engine } from "../../../www/engine/engine.js";
import { MainThreadHost } from "../../../www/engine/main-thread-host.js";
import { challenge, turningPoints } from "../../../www/playground/search/turning-points.js";
import { Player } from "../../../www/views/player/player.js";
import { markOf } from "../../../www/views/player/time/story-pace.js";
import { scenarios } from "../engines.js";

const { Search, Run } = await loadEngine();
const KEY = "up-to-date-log";

/**
 * Wraps a run in the subset of the page's engine interface that these tests need.
 * @param {*} run
 */
function engineOf(run) {
  const one = ([method, args = []]) => run[method](...args);
  return { do: async (method, ...args) => one([method, args]), all: async (calls) => calls.map(one) };
}

test("a counterexample identifies where the rule would have applied and where the invariant is violated", async () => {
  const search = Search.ofProtocol("raft", [KEY], 3, 2000);
  while (search.advance(100_000));
  const run = Run.fromText(search.view().found.text);
  const points = await turningPoints(engineOf(run), [KEY]);
  expect(points.impact).toMatchObject({ promise: "Leader Completeness" });
  expect(points.fork).toBeLessThan(points.broken);
  expect(points.wouldHave).toContain("votes for n2, even though");
  run.seek(points.broken - 1);
  expect(run.frame().checks.broken).toEqual([]);
  run.seek(points.fork - 1);
  expect(run.rules().find(({ key }) => key === KEY).overridden).toBe(0);
});

test("playback reaches the violation within the time limit, however long the run is", async () => {
  const late = [];
  for (const { name, text } of scenarios("tests/counterexamples/raft")) {
    const engine = new Engine(() => new MainThreadHost(Run));
    await engine.open({ text });
    const player = new Player(engine, () => {});
    await player.begin();
    const { first } = await turningPoints(engine, []);
    const end = markOf(-1, await engine.do("frame"));
    await player.seek(["seek", [first]]);
    player.storyPace.headFor({ ...end, within: 3_000 });
    player.clock.send("play");
    let ms = 0;
    for (; ms < 10_000 && player.frame.checks.broken.length === 0; ms += 20) {
      await player.tick(20);
      player.clock.send("play"); // continue past the story's pauses
    }
    if (ms > 3_100 || player.frame.position > end.position)
      late.push([name, ms, player.frame.position, end.position]);
  }
  expect(late).toEqual([]);
});

test("a challenge uses the run's cluster, with the rule off and all messages and timers held", () => {
  const from = Run.fromText(
    'consensus 1\ntitle "Mine"\nprotocol raft\nservers 5\nwithout send-heartbeats\nnetwork loss 1%\n\nrun 2s\n',
  );
  const rules = from.rules().filter(({ key }) => key === KEY);
  const text = challenge(from.text(), rules, "Raft");
  const task = Run.fromText(text);
  task.run(0);
  expect(task.info()).toMatchObject({ servers: 5, network: { loss: 10_000 } });
  const frame = task.frame();
  expect(frame.off.map(({ key }) => key)).toEqual([KEY]);
  expect(frame.holds).toEqual(["hold messages *", "hold timers"]);
  expect(frame.pause.kind).toBe("goal");
  task.act("fire n1 election");
  expect(task.frame().attempt).toMatchObject({ moves: 1, reached: false });
  expect(Search.ofText(text, [], 1, 1).view().stand).toBe("searching");
});
