import { expect, test } from "vitest";
import { comparison } from "../../engine/testing/fake-comparison.js";
import { groupedFaults, isToCome } from "./times.js";

test("summarises simultaneous actions with one label, preferring a failure", () => {
  expect(groupedFaults(comparison.faults)).toEqual([
    { at: 500_000, isFailure: true, text: "crash the leader" },
    { at: 1_500_000, isFailure: false, text: "restart last-crashed" },
  ]);
});

test("a label names every failure at its instant", () => {
  const info = { kind: "crash", effect: "fault" };
  const faults = ["crash a follower", "crash the leader"].map((words) => ({ at: 1, words, info }));
  expect(groupedFaults(faults)).toEqual([
    { at: 1, isFailure: true, text: "crash a follower and the leader" },
  ]);
});

test("a fault at the time of a story's pause is still to come if the run is about to act", () => {
  const paused = { at: 5, nextAt: 5, pause: {} };
  expect([4, 5, 6].map((at) => isToCome(at, paused))).toEqual([false, true, true]);
  expect(isToCome(5, { ...paused, nextAt: 9 })).toBe(false);
});
