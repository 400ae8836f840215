// What the engine tells the page about a scenario.

import { expect, test } from "vitest";
import { Run } from "./engines.js";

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
const isSameTaskWith = (from, to) => Run.outline(PUZZLE.replace(from, to)).task === Run.outline(PUZZLE).task;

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

test("the title, the protocol and the comments are found in text that has errors", () => {
  const text = '\ufeff # hint: go\r\n title "A \\"B\\""\r\nprotocol program # mine\r\nclients 1\r\ncrahs n1';
  expect(Run.outline(text)).toMatchObject({
    title: 'A "B"',
    protocol: ["program", 3],
    comments: ["hint: go"],
    setsClients: true,
    servers: 0,
  });
});

test.each([
  ['look n1\ncaption "A"\nlook n2\nstop\ncaption "B"', [["look n1", "look n2"], []]],
  ['caption "A"\nrun 1s\nlook n2\nstop', null],
  ['caption "A"\nstop\nlook n2', null],
])("the highlights next to the captions of %j are %j", (script, looks) => {
  expect(Run.outline(`consensus 1\nprotocol raft\n${script}`).looks).toEqual(looks);
});
