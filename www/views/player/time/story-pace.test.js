import { expect, test } from "vitest";
import { linesAfter, markOf, Stretch } from "./story-pace.js";

const mark = (/** @type {string} */ leader) => ({ line: 7, at: 9_000, position: 40, moment: 12, leader });

test("upcoming story lines are listed up to the next pause", () => {
  const story = /** @type {any} */ ([
    { line: 2, kind: "caption" },
    { line: 3, kind: "stop" },
    { line: 5, kind: "caption" },
    { line: 8, kind: "caption" },
    { line: 9, kind: "invite" },
    { line: 12, kind: "caption" },
  ]);
  expect(linesAfter(story, 3)).toEqual([5, 8, 9]);
  expect(linesAfter(story, 9)).toEqual([12]);
});

test("a long stretch is sped up to fit its time limit, and a short one isn't", () => {
  const stretch = new Stretch(mark("n1 1"), mark("n1 1"));
  expect(stretch.speedUpFor(1_000)).toBe(1);
  expect(stretch.speedUpFor(38_000)).toBeCloseTo(10);
  expect(stretch.left).toBeLessThanOrEqual(4_000);
  stretch.pass(stretch.left / 2);
  expect(stretch.speedUpFor(19_000)).toBeCloseTo(10); // evenly
});

test("a stretch with a leader change takes longer, but at most five seconds", () => {
  const stretch = new Stretch(mark("n2 2"), mark("n1 1"));
  expect(stretch.left).toBeGreaterThan(4_000);
  expect(stretch.left).toBeLessThanOrEqual(5_000);
});

test("a mark records the leader", () => {
  const nodes = [
    { name: "n1", up: false, kind: "leading", term: "1" },
    { name: "n2", up: true, kind: "leading", term: "2" },
  ];
  const frame = /** @type {any} */ ({ at: 5, position: 3, told: { moment: 2 }, nodes });
  expect(markOf(4, frame)).toEqual({ line: 4, at: 5, position: 3, moment: 2, leader: "n2 2" });
});
