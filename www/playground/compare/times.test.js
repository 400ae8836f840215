import { expect, test } from "vitest";
import { comparison } from "../../engine/testing/fake-comparison.js";
import { groupedFaults } from "./times.js";

test("summarises simultaneous actions with one label, preferring a failure", () => {
  expect(groupedFaults(comparison.faults)).toEqual([
    { at: 500_000, isFailure: true, text: "crash the leader" },
    { at: 1_500_000, isFailure: false, text: "restart last-crashed" },
  ]);
});

test("a label names every failure at its instant", () => {
  const faults = ["crash follower.4", "crash leader"].map((text) => ({
    at: 1,
    text,
    info: { effect: "fault" },
  }));
  expect(groupedFaults(faults)).toEqual([
    { at: 1, isFailure: true, text: "crash a follower and the leader" },
  ]);
});
