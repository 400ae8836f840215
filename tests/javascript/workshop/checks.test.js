// What a program can and can't fail on. A false accusation is worse than a missed bug, so most of these check
// that a correct program is left alone.

import { expect, test } from "vitest";
import { attack, firstFailure, load, Program, play, shipped, violated } from "./harness.js";
import { BUGS, plant } from "./planted-bugs.js";
import { STYLES } from "./restyled.js";

const raft = shipped("examples/raft");
const SILENT = "onRequest(() => {});";

test("a program fails if a client gets no reply for ten seconds without a new fault", async () => {
  await load(SILENT);
  expect(violated("submit c1 set x=1\nrun 9s")).toEqual([]);
  expect(violated("submit c1 set x=1\nrun 11s")).toEqual(["progress"]);
  expect(violated("crash n3\nsubmit c1 set x=1\nrun 11s")).toEqual(["progress"]);
  expect(violated("partition n1 | n2 n3 c1\nsubmit c1 set x=1\nrun 11s")).toEqual(["progress"]);
});

test.each([
  ["the majority is down", "crash n1\ncrash n2"],
  ["the client can reach a stale minority", "partition n1 | n2 n3"],
  ["the client is with the minority", "partition n1 c1 | n2 n3"],
  ["a server is only partly cut off", "cut n1<->n2"],
  ["messages are held", "hold messages * -> n2"],
  ["a server is paused", "pause n1"],
  ["the network loses messages", "network all loss 10%"],
])("no progress is demanded while %s", async (_, fault) => {
  await load(SILENT);
  expect(violated(`run 1ms\n${fault}\nsubmit c1 set x=1\nrun 11s`)).toEqual([]);
});

test("a program with long timeouts gets more time", async () => {
  await load(`${SILENT} setTimer("t", 1000); onTimer("t", () => {});`);
  expect(violated("submit c1 set x=1\nrun 14s")).toEqual([]);
  expect(violated("submit c1 set x=1\nrun 16s")).toEqual(["progress"]);
});

/** Three writes, which are spread over more than the time allowed for progress. */
const WRITES = "run 1s\nsubmit c1 set x=1\nrun 4s\nsubmit c1 set x=2\nrun 4s\nsubmit c1 set x=3\nrun 3s";
const SLOW_HEARTBEATS = ['"heartbeat", 100', '"heartbeat", 250'];

test("a connected server has to apply an acknowledged write, if more writes follow", async () => {
  await load(plant(raft, [...BUGS["followers-never-apply"], SLOW_HEARTBEATS]));
  expect(play(WRITES).frame().checks.broken).toMatchObject([
    { key: "progress", text: expect.stringMatching(/^n\d and n\d didn't apply set x=1 for 10 s/) },
  ]);
  expect(violated("run 1s\nsubmit c1 set x=1\nrun 11s")).toEqual([]);
});

test("a server that is cut off doesn't have to apply anything", async () => {
  await load(plant(raft, [SLOW_HEARTBEATS]));
  expect(violated(`partition n1 | n2 n3 c1\n${WRITES}`)).toEqual([]);
});

test("a failed assertion is a failure, but doesn't stop its event", async () => {
  const interpreter = await load(
    'onRequest((c) => {\n  console.assert(c.seq > 1, "seq", c.seq);\n  apply(1, c);\n});',
  );
  const run = play("submit c1 -> n1 set x=1\nrun 100ms");
  const { checks, nodes } = run.frame();
  expect(checks.broken).toMatchObject([
    { key: "no-errors", text: "n1 failed an assertion on line 2: seq 1" },
  ]);
  expect(nodes[0].applied).toBe(1);

  run.seek(checks.broken[0].position);
  expect(run.calls().map(interpreter.explain)).toMatchObject([{ error: { line: 2, message: "seq 1" } }]);
  expect(attack().failure).toMatchObject({ invariant: "no-errors", line: 2 });
});

test("a program fails if its messages multiply without limit", async () => {
  await load('on("M", () => broadcast("M")); broadcast("M");');
  expect(violated("run 280ms")).toEqual(["progress"]);
});

test("servers may skip reads, but not writes", async () => {
  const skipping = (op) => `
    let index = 0;
    on("Do", (command) => { index += 1; if (command.op !== "${op}") apply(index, command); });
    onRequest((command) => { broadcast("Do", command); reply(command, apply(++index, command)); });`;
  const script = "submit c1 get x\nsubmit c1 set x=1\nsubmit c1 incr y\nrun 1s";
  await load(skipping("get"));
  expect(violated(script)).toEqual([]);
  await load(skipping("set"));
  expect(violated(script)).toEqual(["state-machine-safety"]);
});

test("a write may be answered before it's applied, within one event", async () => {
  await load('onRequest((command) => { reply(command, "ok"); apply(1, command); });');
  expect(violated("submit c1 set x=1\nrun 100ms")).toEqual([]);
});

test("a cluster may boot with a leader, which needs no election when it restarts", async () => {
  await load(shipped("examples/viewstamped"), "elect");
  expect(violated("crash n1\nrestart n1\nrun 1s\ncrash n1\nrun 1s")).toEqual([]);
});

test("two leaders in a term only fail the election stage, and are otherwise a hint", async () => {
  const source = 'let role = "leader", term = 1, votedFor = null;';
  await load(source, "elect");
  expect(violated("run 1ms")).toContain("election-safety");
  await load(source, "replicate");
  const run = play("run 1ms");
  expect(run.frame().checks.broken).toEqual([]);
  expect(run.hints()[0]).toMatchObject({ key: "election-safety", text: "n1 and n2 both lead term 1" });
});

test("a correct program that batches its commands gets no hints", async () => {
  const batching = plant(shipped("stages/crashes"), [
    ["let votes", "let waiting = [];\nlet executed = 0;\nlet votes"],
    ["disk.log.push({ term: disk.term, command });\n  replicate();", "waiting.push(command);"],
    [
      "function replicate() {",
      "function replicate() {\nif (waiting.length) disk.log.push({ term: disk.term, batch: waiting.splice(0) });",
    ],
    ["const { command } = disk.log[lastApplied];", "for (const command of disk.log[lastApplied].batch) {"],
    ["apply(lastApplied,", "apply(++executed,"],
    ["reply(command, result);", "reply(command, result); }"],
  ]);
  await load(batching, "crashes");

  const writes = "submit c1 -> leader set x=1\nsubmit c2 -> leader set y=2\nrun 400ms\n";
  const run = play(`clients 2\nuntil leader within 3s\n${writes.repeat(2)}`);
  expect([run.frame().nodes.map(({ applied }) => applied), run.hints()]).toEqual([[4, 4, 4], []]);
});

test("a log that isn't on disk only gets a hint at a stage where servers restart", async () => {
  const hintsAt = async (stage) => {
    await load(shipped("stages/replicate"), stage);
    return play("run 700ms\nsubmit c1 set x=1\nrun 200ms").hints();
  };
  expect(await hintsAt("replicate")).toEqual([]);
  expect(await hintsAt("crashes")).toMatchObject([{ key: "commit-on-majority" }]);
});

test("a program's disk can't be slowed down", async () => {
  await load(raft);
  expect(() => play("run 1ms").act("disk n1 50ms")).toThrow("reach the disk at once");
});

test("an endless loop ends the attack without shrinking", async () => {
  await load("onRequest(() => {\n  while (true) {}\n});");
  expect(attack()).toMatchObject({ schedules: 1, failure: { invariant: "no-errors", line: 2 } });
});

test("every planted bug still applies to the Raft example", () => {
  for (const edits of Object.values(BUGS)) expect(plant(raft, edits)).not.toBe(raft);
});

test.each([
  ["always-truncates", "state-machine-safety"],
  ["runs-retries-again", "exactly-once"],
  ["leader-reads-alone", "linearizability"],
  ["reads-past-the-log", "no-errors"],
  ["never-backs-up", "progress"],
  ["followers-never-apply", "progress"],
])("the attack finds a short run for %s, which violates %s when replayed", async (bug, invariant) => {
  await load(plant(raft, BUGS[bug]));
  const { failure } = attack();
  expect(failure.invariant).toBe(invariant);
  expect(failure.steps).toBeLessThanOrEqual(20);
  expect(Program.verify(failure.text).remarks.filter(({ kind }) => kind !== "hint")).toEqual([]);
});

test("a bug is found at the same schedule in every style", async () => {
  const found = [];
  for (const restyle of Object.values(STYLES)) {
    await load(restyle(plant(raft, BUGS["longer-log-wins"])));
    found.push(firstFailure({ batches: 1 }));
  }
  expect(found[0]).not.toBeNull();
  expect(found).toEqual(found.map(() => found[0]));
});

test("the attack finds a read that counts an old acknowledgement", async () => {
  await load(plant(raft, BUGS["read-counts-old-acks"]));
  expect(firstFailure({ batches: 4 })).not.toBeNull();
});
