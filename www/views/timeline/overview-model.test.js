import { expect, test } from "vitest";
import { extentOf, mergeLabels, partitionsOf, pinOf, roomOn } from "./overview-model.js";

test.each([
  ["submit c1 -> n5 set x=2", "x=2", 4, false],
  ["submit c2 get x", "get x", -1, false],
  ["submit c1 -> leader append log a-very-long-value", "append log a-…", -1, false],
  ["partition n4 n5 c1 | n1 n2 n3 c2", "Partition", -1, true],
  ["crash n1", "Crash n1", 0, true],
  ["fire n2 election", "Timeout n2", 1, false],
  ["mend n1<->n2", "Restore", -1, false],
  ["heal", "Heal", -1, false],
])("`%s` is pinned as “%s”", (text, label, lane, isFault) => {
  expect(pinOf({ text })).toMatchObject({ label, lane, isFault });
});

test("labels that would overlap are merged, and no action is left out", () => {
  const pins = [10, 14, 20, 200].map((x) => ({ x, label: "x=1", isFault: false }));
  expect(mergeLabels(pins, (text) => 7 * text.length)).toEqual([
    { x: 15, label: "3 actions", isFault: false },
    { x: 200, label: "x=1", isFault: false },
  ]);
});

test("a leader's bar is labelled in the first gap between its marks, if there is one", () => {
  expect(roomOn([0, 200], [], 40)).toBe(5);
  expect(roomOn([0, 200], [10, 30, 150], 40)).toBe(39);
  expect(roomOn([0, 70], [10, 30], 40)).toBeNull();
});

test("a partition lasts until an action changes its sides", () => {
  const [a, b] = [
    [["n1"], ["n2", "n3"]],
    [["n1", "n2"], ["n3"]],
  ];
  const actions = [undefined, a, a, undefined, a, b].map((groups, at) => ({ at, groups }));
  expect(partitionsOf(actions, "time")).toEqual([
    { from: 1, to: 3, groups: a },
    { from: 4, to: 5, groups: a },
    { from: 5, to: null, groups: b },
  ]);
});

test("the axis always has room for the whole run, and isn't mostly empty", () => {
  for (const end of [4e6, 1e7, 3.3e8]) {
    expect(extentOf("time", end)).toBeGreaterThan(end);
    expect(extentOf("time", end)).toBeLessThan(1.6 * end);
  }
});
