// Checks that the page promptly describes the result of each user action, in real runs of every protocol.

import { expect, test } from "vitest";
import { resultOf } from "../../../www/views/player/consequences.js";
import { Reaction } from "../../../www/views/player/reaction.js";
import { Run } from "../engines.js";
import { connectTo, openPlayer } from "./open-player.js";

/** The frame time, followed by the maximum and median waits for a result, in milliseconds. */
const FRAME_MS = 16;
const MAX_MS = 8_000;
const MEDIAN_MS = 6_000;

/** A cluster that has saved x=1. The actions below are applied to it in order. */
const scenario = (protocol) => `consensus 1
protocol ${protocol}
${protocol === "paxos" ? "run 100ms" : "until leader within 5s"}
submit c1 set x=1
until c1.last == ok within 5s
run 150ms
`;
const ACTIONS = [
  "crash $",
  "restart $",
  "partition $ | others",
  "heal",
  "submit c1 set x=2",
  "crash $",
  "crash $",
  "restart $",
  "pause $",
  "resume $",
];

async function begin(protocol) {
  const player = await openPlayer(connectTo(Run), scenario(protocol));
  for (let n = 0; n < 200 && !player.frame.scriptDone; n += 1) await player.move((cursor) => cursor.next());
  return { player, reaction: new Reaction(player) };
}

/** Fills in an action's target, preferring the leader among the servers it can apply to. */
function lineOf(act, { nodes }) {
  const isBack = /^(restart|resume)/.test(act);
  const fit = nodes.filter(({ up, paused }) => (up && !paused) !== isBack);
  const { name } = fit.find(({ kind }) => kind === "leading") ?? fit[0];
  const others = nodes.filter((node) => node.name !== name).map((node) => node.name);
  return act.replace("$", name).replace("others", others.join(" "));
}

/** Performs an action and advances screen time until it has a result. */
async function react({ player, reaction }, act) {
  const line = lineOf(act, player.frame);
  await player.move((cursor) => cursor.act(["narrate"], ["act", [line]]));
  reaction.begin();
  let ms = 0;
  for (; reaction.phase === "waiting" && ms < 2 * MAX_MS; ms += FRAME_MS) {
    await player.tick(FRAME_MS);
    reaction.lastFrameAt = 0;
    reaction.follow(player.frame, FRAME_MS);
  }
  return { line, ms, text: player.frame.outcome.watch, harm: player.frame.harm };
}

test("every action's result is described within 8 seconds, and usually within 6", async () => {
  const results = [];
  for (const protocol of ["raft", "multi-paxos", "zab", "paxos"]) {
    const run = await begin(protocol);
    for (const act of ACTIONS) results.push({ protocol, ...(await react(run, act)) });
  }
  const table = results
    .map(({ protocol, line, ms, text }) => `${protocol}: ${line} → ${ms} ms: ${text}`)
    .join("\n");
  if (process.env.SHOW) console.log(table);
  const waits = results.map(({ ms }) => ms).sort((a, b) => a - b);
  expect(waits.at(-1), table).toBeLessThanOrEqual(MAX_MS);
  expect(waits[waits.length >> 1], table).toBeLessThanOrEqual(MEDIAN_MS);
  expect(
    results.filter(({ harm }) => harm),
    "with every rule on, nothing is lost",
  ).toEqual([]);
});

test("skipping ahead reaches the action's result, and pausing interrupts the skip", async () => {
  const run = await begin("raft");
  const { player, reaction } = run;
  const crash = async () => {
    const line = lineOf("crash $", player.frame);
    await player.move((cursor) => cursor.act(["narrate"], ["act", [line]]));
    reaction.begin();
  };
  await crash();
  const skipping = reaction.skip();
  player.pause();
  await skipping;
  expect(reaction.phase).toBe("waiting");
  expect(player.isPlaying).toBe(false);
  await reaction.skip();
  expect(resultOf(player.frame).text).toMatch(/^n\d was elected leader of term 2/);
  expect(player.isPlaying).toBe(true);

  await crash();
  await crash();
  const stalledAt = player.at;
  await reaction.skip();
  expect(player.at - stalledAt, "a stalled cluster has no result to skip to").toBeLessThan(4_000_000);
});
