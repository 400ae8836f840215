import { expect, test } from "vitest";
import {
  extentOf,
  labelPositionOn,
  leadershipsOf,
  partitionsOf,
  placeLabels,
  steppedAxis,
} from "./track-model.js";
import { LEADING } from "./window.js";

/** Returns a window in which servers lead, from rows of [lane, from, to, term]. */
function windowWithLeaders(...rows) {
  const lanes = rows.flatMap(([lane, from, to, term]) => [lane, from, to, term, LEADING, 0, 0, 0]);
  return { lanes: Float64Array.from(lanes), to: 1_000 };
}

test("a leader only takes the second row while an earlier one still leads", () => {
  const leaderships = leadershipsOf(
    windowWithLeaders([0, 600, 900, 3], [1, 300, 550, 2], [4, 100, 500, 1]),
    1_000,
  );
  expect(leaderships.map(({ term, row, isNewest }) => [term, row, isNewest])).toEqual([
    [1, 0, false],
    [2, 1, false],
    [3, 0, true],
  ]);
});

test("the segments of one term's leader form one bar", () => {
  expect(leadershipsOf(windowWithLeaders([0, 100, 300, 1], [0, 300, 500, 1]), 1_000)).toMatchObject([
    { from: 100, to: 500 },
  ]);
});

test("an experiment's steps are evenly spaced, and simultaneous steps share a position", () => {
  const { fractionOf, coordinateAt } = steppedAxis([500, 580, 1_300, 1_400, 1_400]);
  expect([0, 500, 540, 580, 1_400].map(fractionOf)).toEqual([0, 0.2, 0.3, 0.4, 0.8]);
  expect([0, 0.3, 0.8].map(coordinateAt)).toEqual([0, 540, 1_400]);
});

test("a label goes to the right of its tick, to the left at the end, or nowhere if an earlier one is in the way", () => {
  const ticks = [10, 20, 195].map((x) => ({ x, label: "Heal" }));
  expect(placeLabels(ticks, 200, () => 30).map(({ left }) => left)).toEqual([13, null, 162]);
});

test("a leader's bar is labelled in the first gap between its marks, if there is one", () => {
  expect(labelPositionOn([0, 200], [], 40)).toBe(5);
  expect(labelPositionOn([0, 200], [10, 30, 150], 40)).toBe(39);
  expect(labelPositionOn([0, 70], [10, 30], 40)).toBeNull();
});

test("a partition lasts until an action changes its sides", () => {
  const [a, b] = [
    [["n1"], ["n2", "n3"]],
    [["n1", "n2"], ["n3"]],
  ];
  const actions = [undefined, a, a, undefined, a, b].map((groups, at) => ({ at, groups }));
  expect(partitionsOf(actions, "time")).toEqual([
    { from: 1, to: 3 },
    { from: 4, to: 5 },
    { from: 5, to: null },
  ]);
});

test("the axis always has room for the whole run, and isn't mostly empty", () => {
  for (const end of [4e6, 1e7, 3.3e8]) {
    expect(extentOf("time", end)).toBeGreaterThan(end);
    expect(extentOf("time", end)).toBeLessThan(1.6 * end);
  }
});
