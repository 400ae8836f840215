import { expect, test } from "vitest";
import { comparison, window } from "../../engine/testing/fake-comparison.js";
import { groupedFaults, leadershipsOf } from "./times.js";

test("reports leaders only up to the time that has been seen", () => {
  const all = leadershipsOf(window, 2_000_000);
  expect(all.length).toBeGreaterThan(0);
  for (const { from, to } of all) expect(to).toBeGreaterThan(from);
  const [first] = all;
  expect(leadershipsOf(window, first.from)).toEqual([]);
  expect(leadershipsOf(window, first.from + 1)).toEqual([{ ...first, to: first.from + 1 }]);
});

test("summarises simultaneous actions with one label, preferring a failure", () => {
  expect(groupedFaults(comparison.faults)).toEqual([
    { at: 500_000, isFailure: true, text: "crash the leader" },
    { at: 1_500_000, isFailure: false, text: "restart last-crashed" },
  ]);
});

test("a label names every failure at its instant", () => {
  const faults = ["crash follower.4", "crash leader"].map((text) => ({ at: 1, text }));
  expect(groupedFaults(faults)).toEqual([
    { at: 1, isFailure: true, text: "crash a follower and the leader" },
  ]);
});
