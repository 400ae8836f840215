import { expect, test } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import { freshText } from "../../../tests/javascript/sources.js";
import { leadersOf } from "../../engine/leaders.js";
import { leaderMinority, partitionCall } from "./partitions.js";

const TRIALS = 200;
/** The time between two trials, in microseconds. It doesn't divide the heartbeat interval. */
const SPACING = 37_300;
const FIRST_TRIAL = 1_000_000;
/** How long the majority gets for an election, in microseconds. */
const PATIENCE = 1_500_000;

/** Partitions the cluster as the toolbar does, and returns true if the majority's first election succeeds. */
function winsAtOnce(run, at) {
  run.seekTime(at);
  const before = run.frame();
  const [, [sides]] = partitionCall(before, [leaderMinority(before)]);
  run.partition(sides);
  run.run(at + PATIENCE);
  const roundOf = (frame) => Number.parseInt(leadersOf(frame)[0].term, 10);
  return roundOf(run.frame()) === roundOf(before) + 1;
}

test.each(["raft", "multi-paxos", "zab"])(
  "after a partition, %s's majority elects a leader at the first attempt nine times out of ten",
  (protocol) => {
    const run = Run.fromText(freshText(protocol));
    // Going backwards, each partition replaces the one before.
    const times = Array.from({ length: TRIALS }, (_, n) => FIRST_TRIAL + n * SPACING).reverse();
    expect(times.filter((at) => winsAtOnce(run, at)).length / TRIALS).toBeGreaterThanOrEqual(0.9);
  },
);

test("a client that times out offers a retry, in the frame and in its menu", () => {
  const run = Run.fromText(`${freshText("raft")}at 1s partition n5 c1\nsubmit c1 -> n5 set x=1\nrun 2s\n`);
  run.seekTime(3_000_000);
  const [client, idle] = run.frame().clients;
  expect(client).toMatchObject({ retry: "retry c1", retriesManually: true, ops: [{ outcome: "unknown" }] });
  expect(idle.retry).toBeUndefined();
  expect(run.actions("c1").map(({ line }) => line)).toEqual(
    expect.arrayContaining([client.retry, "switch auto-retry on"]),
  );
  run.act(client.retry);
  expect(run.frame().clients[0].ops).toMatchObject([{ outcome: "pending", tries: 2 }]);
  expect(run.frame().clients[0].retry).toBeUndefined();
});

test.each([
  ["raft", "up-to-date-log", "election-timeout-max", "600ms"],
  ["paxos", "majority", "retry-timeout", "2s"],
  ["multi-paxos", "majority", "window", "1"],
  ["zab", "no-quorum-no-leader", "election", "oracle"],
])("a %s cluster of another size has the same rules, options and network", (protocol, rule, ...option) => {
  const run = Run.fromText(freshText(protocol));
  run.switchRule(rule, false);
  const extra = run.rules().find(({ kind }) => kind === "extra");
  if (extra) run.switchRule(extra.key, true);
  run.setOption(...option);
  for (const line of ["all latency 1ms..2500us loss 0.5%", "n1<->c2 jitter 7ms", "n1<->n5 latency 1s"])
    run.act(`network ${line}`);

  const { text, notes } = run.resized(freshText(protocol, 4));
  const smaller = Run.fromText(text);
  expect(notes).toEqual([expect.stringContaining("links")]);
  const rulesOf = (one) => [one.frame().off, one.frame().extra].map((rules) => rules.map(({ key }) => key));
  expect([rulesOf(smaller), smaller.options()]).toEqual([rulesOf(run), run.options()]);
  expect(smaller.links()).toEqual(run.links().filter(({ ends }) => !ends.includes("n5")));
  expect(smaller.links()).toHaveLength(3);
});

test.each([
  [5, [4, 2], 3, ["majority", "majority"]],
  [7, [6, 2], 5, ["majority", "majority"]],
  [5, [4, 2], 7, ["majority", "majority"]],
  [5, [4, 2], 4, ["4", "2"]],
  [5, [2, 2], 7, ["2", "2"]],
])("%i servers with quorums of %j become %i with %j", (before, [lead, commit], after, expected) => {
  const quorums = `option phase-1-quorum ${lead}\noption phase-2-quorum ${commit}`;
  const run = Run.fromText(`consensus 1\nprotocol multi-paxos\nservers ${before}\n${quorums}`);
  const { text, notes } = run.resized(freshText("multi-paxos", after));

  const options = Run.fromText(text)
    .options()
    .filter(({ key }) => key.endsWith("-quorum"));
  expect(options.map(({ value }) => value)).toEqual(expected);
  expect(notes).toEqual(
    expected[0] === "majority" ? [expect.stringContaining(`phase-1-quorum ${lead}`)] : [],
  );
});
