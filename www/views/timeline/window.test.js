import { expect, test } from "vitest";
import { sampleRun } from "../../engine/testing/sample-run.js";
import { lanesOf, rankOf, sameWindow } from "./window.js";

test("two windows are the same if everything drawn from them is equal", () => {
  const run = sampleRun();
  run.seekTime(600_000);
  const window = run.window(0, 600_000, 400, "time");
  expect(sameWindow(window, structuredClone(window))).toBe(true);
  expect(sameWindow(null, window)).toBe(false);
  for (const name of ["lanes", "messages", "marks"]) {
    const other = structuredClone(window);
    other[name][1] += 1;
    expect(sameWindow(window, other), name).toBe(false);
  }
  for (const other of [
    { from: 5 },
    { to: 600_001 },
    { ops: [] },
    { actions: [] },
    { comb: Float64Array.of(0, 1, 1) },
  ])
    expect(sameWindow(window, { ...window, ...other }), Object.keys(other)[0]).toBe(false);
});

test("a leader that steps down at the edge of the window doesn't lead up to the playhead", () => {
  const lanes = Float64Array.of(0, 100, 500, 1, 2, 0, 0, 1, 0, 500, 500, 2, 0, 0, 0, 2);
  expect(lanesOf({ lanes, to: 500 }, 900)).toMatchObject([
    { leads: true, to: 500 },
    { leads: false, to: 900 },
  ]);
});

test("ballots are ordered by round, then by owner", () => {
  const [a, b, c] = ["2.1", "2.3", "3.1"].map((ballot) => {
    const [term, owner] = ballot.split(".").map(Number);
    return rankOf({ term, owner });
  });
  expect([a < b, b < c]).toEqual([true, true]);
});
