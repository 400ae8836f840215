// Runs programs with the real engine and interpreter, in worker threads.

import { readFileSync } from "node:fs";
import { afterAll, expect, test, vi } from "vitest";
import { Engine } from "../../../www/engine/engine.js";
import { loadPrograms } from "../../../www/package/cli/engines.js";
import { THREADS } from "../../../www/workshop/cli/threads.js";
import { attackWith } from "../../../www/workshop/program/coordinator.js";
import { ProgramError } from "../../../www/workshop/program/mistake.js";
import { STAGES } from "../../../www/workshop/program/stages.js";
import { WatchedWorker } from "../../../www/workshop/program/watchdog.js";

const source = readFileSync(new URL("../../../www/workshop/examples/raft.js", import.meta.url), "utf8");
const RAFT = { source, stage: "retries" };
const FRESH = "consensus 1\nprotocol program\nclients 2\nclient-retries 255\n";
/** n1 and n2 both lead term 1, which is only a hint at this stage. A request then causes an exception. */
const RIVALS = {
  stage: "replicate",
  source: `let role = "follower", term = 0, votedFor = null;
setTimer("lead", 5000, 5000);
onTimer("lead", () => { role = "leader"; term = 1; console.log(me); });
onRequest(() => { throw new Error("no"); });`,
};

const engine = new Engine(() => new WatchedWorker(THREADS.connect));
afterAll(() => engine.close());

async function fingerprintAt(position) {
  await engine.do("seek", position);
  return engine.do("fingerprint");
}

test("the page's copy of the stages matches the engine", async () => {
  expect(STAGES).toEqual((await loadPrograms()).Program.stages());
});

test("neither a failed open nor a request for notes changes the run", async () => {
  await engine.open({ program: RAFT, text: FRESH });
  const expected = await fingerprintAt(120);
  await engine.open({ program: RAFT, text: FRESH });
  await engine.do("seek", 20);
  const error = await engine
    .open({ program: { ...RAFT, source: "\nlet = ;" }, text: FRESH })
    .catch((one) => one);
  expect(error).toBeInstanceOf(ProgramError);
  expect(error.line).toBe(2);
  await expect(engine.open({ program: RIVALS, text: `${FRESH}fire n1 election` })).rejects.toThrow(
    "election",
  );
  const requests = vi.spyOn(engine.host, "call");
  for (let n = 0; n < 10; n += 1) await engine.all([["step"], ["notes"], ["hints"]]);
  expect(requests.mock.calls.flat(3), "reading doesn't save the scenario").not.toContain("toText");
  expect(await fingerprintAt(120)).toBe(expected);
});

test("a run and its program are restored in a new worker", async () => {
  await engine.open({ program: RAFT, text: FRESH });
  await engine.all([["seek", [30]], ["crash", ["n1"]], ["seek", [60]], ["frame"]]);
  const expected = await engine.do("fingerprint");
  engine.close();
  expect(await engine.do("fingerprint")).toBe(expected);
});

test("an earlier failure is replayed despite refused actions, and opens at the first hint", async () => {
  const script = "restart n3\nfire n1 lead\nfire n2 lead\nsubmit c1 -> n1 get x\nrun 100ms\n";
  const earlier = [`${FRESH}fire n1 gone`, `${FRESH}run 1s`, `${FRESH}${script}expect violation progress\n`];
  const { schedules, failure, run } = await attackWith(THREADS, RIVALS, { earlier });
  expect(schedules).toBe(0);
  expect(failure).toMatchObject({ invariant: "no-errors", name: "No exceptions", line: 4, steps: 5 });
  expect(failure.text).toContain(`try ${script}expect violation no-errors\n`);
  await engine.open({ program: RIVALS, link: run });
  expect(await engine.do("notes")).toMatchObject([{ server: "n2", output: [{ line: 3, text: "n2" }] }]);
});

test("a term that can't be found makes a program invalid for elect, and is a warning elsewhere", async () => {
  const nameless = 'let role = "follower";\nonRequest(() => {});\nonRequest(() => missing);';
  const notFound = { message: expect.stringContaining("Can't find the term") };
  expect(await attackWith(THREADS, { source: nameless, stage: "elect" })).toMatchObject({
    mistake: notFound,
  });
  expect(await attackWith(THREADS, { source: nameless, stage: "replicate" })).toMatchObject({
    failure: { invariant: "no-errors" },
    warnings: [{ line: 3, message: expect.stringContaining("replaces the one on line 2") }, notFound],
  });
});

test("replaying a failure that the search found reproduces the same result", async () => {
  const found = await attackWith(THREADS, RIVALS);
  const replayed = await attackWith(THREADS, RIVALS, { earlier: [found.failure.text] });
  expect(replayed).toEqual({ ...found, schedules: 0 });
});

test("the log grid shows what a follower commits by itself, and leaves a skipped index empty", async () => {
  const source = `let log = [null], commitIndex = 0;
    onRequest((command) => {
      log[1] = log[3] = { term: 1, command: { ...command } };
      apply(++commitIndex, command);
    });`;
  await engine.open({ program: { source, stage: "safety" }, text: `${FRESH}submit c1 -> n1 set x=1` });
  await engine.do("seekTime", 100_000);
  const [{ cells }] = (await engine.do("frame")).nodes;
  expect(cells.map(({ index, chosen }) => [index, Boolean(chosen)])).toEqual([
    [1, true],
    [3, false],
  ]);
});

test("the feed doesn't attribute an attack's actions to the user", async () => {
  await engine.open({ program: RAFT, text: `${FRESH}crash n1\nrestart n1\nsubmit c1 -> n2 set x=1` });
  await engine.do("seekTime", 1);
  const { position } = await engine.do("frame");
  const { events } = await engine.do("feed", position, 10);
  const actions = events.filter(({ kind }) => kind === "action").toReversed();
  expect(actions.map(({ sentence }) => sentence.map(({ text }) => text).join(""))).toEqual([
    "n1 crashed.",
    "n1 restarted.",
    "c1 submitted x=1 to n2.",
  ]);
});
