import { expect, test } from "vitest";
import { lanesOf, rankOf } from "./window.js";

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
