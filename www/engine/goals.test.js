import { expect, test } from "vitest";
import { Run } from "../../tests/javascript/engines.js";
import { taskOf } from "./goals.js";

const PUZZLE = `consensus 1
title "Make n3 lead"
protocol raft
seed 2
until leader within 2s
caption "Your turn."
goal "Make n3 the leader." until n3.role == Leader within 3 moves
fire n3 election
`;

/** @type {(from: string, to: string) => boolean} */
const isSameTaskWith = (from, to) =>
  taskOf(Run.fromText(PUZZLE.replace(from, to)).toText()) === taskOf(Run.fromText(PUZZLE).toText());

test.each([
  ["Your turn.", "Over to you."],
  ["Make n3 the leader.", String.raw`Wait \" until n3 leads.`],
  ["seed 2", "seed 2\nengine 4\nopen at 1s"],
  ["goal", "leave\ngoal"],
  ["fire n3 election", "leave\ncrash n1"],
])("a puzzle sets the same task if %j becomes %j", (from, to) => {
  expect(isSameTaskWith(from, to)).toBe(true);
});

test.each([
  ["seed 2", "seed 3"],
  ["caption", "crash n2\ncaption"],
  ["n3.role", "n2.role"],
  ["3 moves", "9 moves"],
])("a puzzle sets another task if %j becomes %j", (from, to) => {
  expect(isSameTaskWith(from, to)).toBe(false);
});
