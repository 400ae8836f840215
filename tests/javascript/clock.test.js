// Only the clock changes between two events. Each frame says how long that lasts, so the page doesn't need to
// call the engine, and an action in that interval happens at the time shown on screen.

import { expect, test } from "vitest";
import { goBack, proceed } from "../../www/views/player/controls.js";
import { Story } from "../../www/views/player/story/story.js";
import { open, Run, scenarios, toScriptEnd } from "./engines.js";
import { connectTo, openPlayer } from "./player/open-player.js";

/** How many positions are sampled in each run. */
const SAMPLES = process.env.CAMPAIGN === "full" ? 40 : 5;

const HELD = `consensus 1
protocol raft
hold messages RequestVote
run 3s
caption "Nothing but time has passed."
run 1s
`;

test.each([
  ...scenarios("tests/data/behaviours"),
  ...scenarios("www/lessons"),
  { path: "held messages", text: HELD },
])("only a frame's clock changes before its nextAt: $path", async ({ text }) => {
  const run = await open(text);
  const end = toScriptEnd(run);
  for (let part = 0; part <= SAMPLES; part += 1) {
    run.seek(Math.max(1, Math.floor((end * part) / SAMPLES)));
    for (let guard = 0; guard < 3; guard += 1) {
      const frame = run.frame();
      if (frame.pause || frame.nextAt === null || frame.nextAt <= frame.at + 1) break;
      run.run(frame.nextAt - 1);
      expect({ ...run.frame(), at: frame.at }).toEqual(frame);
      run.run(frame.nextAt);
    }
  }
});

/** Returns a player for a real run, with a counter of engine calls. */
async function playerOf(text) {
  const connection = connectTo(Run);
  const player = await openPlayer(connection, text);
  const { run } = player;
  const count = { asks: 0 };
  const ask = run.all.bind(run);
  run.all = (calls) => {
    count.asks += 1;
    return ask(calls);
  };
  return { player, run, connection, count };
}

/** Plays until the player is between two events. */
async function between({ player, count }) {
  await player.move((cursor) => cursor.seekTime(700_000));
  player.play();
  for (let n = 0; n < 2_000; n += 1) {
    const { asks } = count;
    await player.tick(16);
    if (count.asks === asks && player.frame.nextAt > player.at + 2_000) return;
  }
  throw new Error("the player was never between two events");
}

test("the engine isn't called while only the clock is moving", async () => {
  const one = await playerOf("consensus 1\nprotocol raft\n");
  await between(one);
  const { player, count } = one;
  const [asks, { nextAt, position }] = [count.asks, player.frame];
  let ticks = 0;
  for (; player.at + 2_000 < nextAt; ticks += 1) {
    const { at } = player;
    await player.tick(1);
    expect(player.at).toBeGreaterThan(at);
    expect(count.asks).toBe(asks);
  }
  expect(ticks).toBeGreaterThan(0);
  while (player.frame.position === position) await player.tick(16);
  expect(count.asks).toBeGreaterThan(asks);
});

test("an action between two events happens at the time shown", async () => {
  const one = await playerOf("consensus 1\nprotocol raft\n");
  await between(one);
  const { player, run } = one;
  const { at, position } = player.frame;
  await player.move((cursor) => cursor.act(["crash", ["n1"]]));
  expect(player.frame).toMatchObject({ at, position: position + 1 });
  const text = await run.do("toText");
  const again = await open(text);
  again.seek(position + 1);
  expect(again.frame().at).toBe(at);
  expect(again.frame().nodes[0].up).toBe(false);
});

test("between two events, a revived engine restores the time and stepping back goes to the last event", async () => {
  const one = await playerOf("consensus 1\nprotocol raft\n");
  await between(one);
  const { player, run } = one;
  const { at, position } = player.frame;
  one.connection.close();
  expect(await run.do("frame")).toMatchObject({ at, position });
  await player.move((cursor) => cursor.step(false));
  expect(player.frame.position).toBe(position);
  expect(player.at).toBeLessThan(at);
});

test("a frame stays small however long the logs are", async () => {
  const sizeWith = async (entries) => {
    const asks = Array.from({ length: entries }, (_, n) => `submit c1 set k${n % 500}=v\nrun 10ms\n`);
    const header = "consensus 1\nprotocol raft\nservers 3\nnetwork latency 1ms..2ms\nat 1s\n";
    const run = await open(`${header}${asks.join("")}`);
    run.seekTime(1_000_000 + entries * 10_000);
    const frame = run.frame();
    expect(frame.log.last).toBeGreaterThan(entries * 0.99);
    return JSON.stringify({ ...frame, messages: [] }).length;
  };
  const [few, many] = [await sizeWith(50), await sizeWith(7_900)];
  expect(many).toBeLessThan(few * 1.5);
  expect(many).toBeLessThan(20_000); // characters
}, 120_000);

test("going back right after a press shows the prompt again, even though no time has passed", async () => {
  const { text } = scenarios("www/content/starts").find(({ path }) => path.endsWith("/raft.scenario"));
  const { player } = await playerOf(text);
  const story = new Story();
  story.begin(player.info);
  const asked = player.info.story.find(({ kind }) => kind === "invite");
  await player.move((cursor) => cursor.seekLine(asked.line));
  const { at, pause } = player.frame;
  await player.move((cursor) => cursor.proceed());
  expect(player.frame).toMatchObject({ at, pause: null });
  story.update(player.frame);
  await player.move((cursor) => goBack(cursor, story));
  expect(player.frame).toMatchObject({ at, pause });
});

test("the first frame after a press shows its effect", async () => {
  const { text } = scenarios("www/content/starts").find(({ path }) => path.endsWith("/raft.scenario"));
  const { player, count } = await playerOf(text);
  await player.move((cursor) =>
    cursor.seekLine(player.info.story.find(({ kind }) => kind === "invite").line),
  );
  count.asks = 0;
  await proceed(player);
  expect(player.frame.nodes[0].up).toBe(false);
  expect(count.asks).toBeLessThan(4);
});

test("when a story pauses at its start, the timeline doesn't reveal later events", async () => {
  let waiting = 0;
  for (const { path, text } of scenarios("www/lessons")) {
    const { player } = await playerOf(text);
    const { at, position, pause } = player.frame;
    if (!pause || at > 0 || player.scale !== "time") continue;
    waiting += 1;
    const { messages, marks, ops, actions } = player.window;
    const next = actions.filter((action) => action.position > position);
    expect([messages.length, marks.length, ops, next], path).toEqual([0, 0, [], []]);
  }
  expect(waiting).toBeGreaterThan(2);
});
