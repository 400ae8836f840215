import { expect, test } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import { recordedStory } from "../../content/rule-stories.js";
import { STALE_LEADER } from "../../engine/testing/stale-leader.js";
import { stateOfEntry } from "../draw/entry.js";
import { commandStates } from "./commands.js";
import { Losses } from "./losses.js";

const cell = (index, term, text) => ({ index, term, text });

/** A frame in which n1 has the given entries and n2 is the leader for term 2. */
function frameAt(position, cells, more = {}) {
  const n1 = { name: "n1", up: true, kind: "idle", term: "2", applied: 0, cells, ...more };
  const n2 = { name: "n2", up: true, kind: "leading", term: "2", applied: 0, cells: [cell(1, "2", "x=2")] };
  const checks = { broken: [] };
  const at = position * 20_000;
  return {
    at,
    position,
    checks,
    off: [],
    extra: [],
    told: { moment: position },
    log: { from: 1 },
    nodes: [n1, n2],
  };
}

function lostIn(...frames) {
  return lostFrom(frames, false);
}

function lostFrom(frames, slots) {
  const losses = new Losses();
  for (const frame of frames) losses.follow(frame, slots);
  const { lost } = frames.at(-1).nodes[0];
  return lost && [lost.by, ...lost.cells.map(({ text }) => text)];
}

const old = [cell(1, "1", "x=1"), cell(2, "1", "y=1")];

test("overwritten entries are attributed to the leader and shown briefly", () => {
  const after = (position) => frameAt(position, [cell(1, "2", "x=2")]);
  expect(lostIn(frameAt(1, old), after(2))).toEqual(["n2", "x=1", "y=1"]);
  expect(lostIn(frameAt(1, old), after(2), after(4))).toEqual(["n2", "x=1", "y=1"]);
  expect(lostIn(frameAt(1, old), after(2), after(9))).toBeUndefined();
});

test("entries lost after a violation stay visible", () => {
  const after = (position, at) => {
    const frame = frameAt(position, [cell(1, "2", "x=2")]);
    return { ...frame, checks: { broken: [{ at }] } };
  };
  expect(lostIn(frameAt(1, old), after(2, 30_000), after(9, 30_000))).toEqual(["n2", "x=1", "y=1"]);
  expect(lostIn(frameAt(1, old), after(2, 170_000), after(9, 170_000))).toBeUndefined();
});

test("a log loses nothing when it grows or when its start is omitted", () => {
  expect(lostIn(frameAt(1, old.slice(0, 1)), frameAt(2, old))).toBeUndefined();
  expect(lostIn(frameAt(1, old), frameAt(2, old.slice(1)))).toBeUndefined();
});

test("a wiped log loses all its entries, including applied ones", () => {
  expect(lostIn(frameAt(1, old), frameAt(2, [], { applied: 2 }))).toEqual(["n2", "x=1", "y=1"]);
});

test("entries covered by a snapshot aren't lost", () => {
  const snapshot = { ...cell(2, "1", "snapshot"), snapshotFrom: 1 };
  expect(lostIn(frameAt(1, old), frameAt(2, [snapshot]))).toBeUndefined();
  expect(lostIn(frameAt(1, [...old, cell(3, "1", "x=3")]), frameAt(2, [snapshot]))).toEqual(["n2", "x=3"]);
});

test("the same command in a later term is a different log entry but the same slot value", () => {
  const frames = () => [frameAt(1, old), frameAt(2, [cell(1, "2", "x=1"), cell(2, "2", "y=1")])];
  expect(lostFrom(frames(), false)).toEqual(["n2", "x=1", "y=1"]);
  expect(lostFrom(frames(), true)).toBeUndefined();
});

test("unsynced entries are lost in a crash, with no leader to blame", () => {
  expect(lostIn(frameAt(1, old), frameAt(2, old.slice(0, 1), { up: false }))).toEqual([null, "y=1"]);
});

test("stepping back or switching branches shows no lost entries", () => {
  expect(lostIn(frameAt(3, old), frameAt(2, []))).toBeUndefined();
  const losses = new Losses();
  losses.follow(frameAt(1, old));
  losses.forget();
  const next = frameAt(2, []);
  losses.follow(next);
  expect(next.nodes[0].lost).toBeUndefined();
});

test("a restored entry is no longer lost", () => {
  expect(lostIn(frameAt(1, old), frameAt(2, []))).toEqual(["n2", "x=1", "y=1"]);
  expect(lostIn(frameAt(1, old), frameAt(2, []), frameAt(3, old))).toBeUndefined();
});

test("stepping back keeps the losses that had already happened", () => {
  expect(lostIn(frameAt(1, old), frameAt(2, []), frameAt(4, []), frameAt(3, []))).toEqual([
    "n2",
    "x=1",
    "y=1",
  ]);
  expect(lostIn(frameAt(1, old), frameAt(3, []), frameAt(2, old))).toBeUndefined();
});

test("a run that opens after a truncation strikes out the same entries as one that played through it", async () => {
  const run = Run.fromText(STALE_LEADER);
  run.seekTime(3_600_000);
  const frame = run.frame();
  const engine = { all: async (calls) => calls.map(([method, args = []]) => run[method](...args)) };
  const losses = new Losses();
  await losses.restore(engine, frame, false);
  const struck = [...losses.recent(frame)].map(([name, { by, cells }]) => [
    name,
    by,
    ...cells.map(({ chip }) => chip),
  ]);
  expect(struck).toEqual([
    ["n4", "n2", "x=2"],
    ["n5", "n2", "x=2"],
  ]);
  expect(run.frame()).toEqual(frame);
});

test("a restored ending hasn't lost the entries of the run without the rule", () => {
  expect(lostIn({ ...frameAt(1, old), off: [{ key: "no-op" }] }, frameAt(2, []))).toBeUndefined();
});

test("a lost write looks lost even where a crashed server has a copy, and the survivor doesn't", () => {
  const run = Run.fromText(recordedStory("raft", "commit-own-term-only"));
  run.seekLine(run.info().struck.restoresAt);
  const frame = run.frame();
  new Losses().follow(frame);

  expect(frame.nodes.map(({ cells }) => stateOfEntry(cells[0]))).toEqual([
    "conflicts",
    "committed",
    "committed",
  ]);
  expect(commandStates(frame)("x=1").state).toBe("discarded");
});
