// Checks what a figure or a story page reports about its scenario when it opens.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { at } from "../../scripts/tools.mjs";
import { Run } from "./engines.js";

const scenario = (lines) => `consensus 1\nprotocol raft\n${lines.replaceAll(" / ", "\n")}\n`;
const reported = (text) => Run.failedLines(text).map(({ line, text }) => `${line - 2}: ${text}`);

test.each([
  ['crash leader / caption "Gone" / stop / run 1s', "1: no server leads"],
  ["until leader within 2s / stop / expect leader == n3 / stop", "3: leader == n3 does not hold"],
  ['until n1.commit == 9 within 1s / caption "Done" / stop', "1: n1.commit == 9 does not hold"],
  ['caption "{leader} wins term {leader.term}"', "1: {leader} has no value"],
  ["option election-timeout-min 2s", "1: "],
  ["run 1s / expect leader == N2", "2: unknown server `N2`"],
  ["names A B C D E", "1: there are more names than servers"],
  ["servers 5 / names A B C", "2: this only names 3 of the 5 servers"],
  ["compare zab / run 1s / expect zab(not leader)", "3: "],
])("%j has one mistake", (lines, mistake) => {
  expect(reported(scenario(lines)).map((one) => one.slice(0, mistake.length))).toEqual([mistake]);
});

test.each([
  ["a refused `try`", "try crash leader"],
  ["another hint", 'run 1s / caption "n1 leads" / stop'],
  ["an interrupted question", 'ask "Who?" / answer "n1" if leader == n1 / answer "n2" if leader == n2'],
])("%s isn't reported", (_, lines) => {
  expect(reported(scenario(lines))).toEqual([]);
});

test("a story's restored ending is checked, but its violation needs no `expect`", () => {
  const story = readFileSync(
    at("www/content/rules/multi-paxos/accepted-survives-crash.scenario"),
    "utf8",
  ).replace(/^expect violation .*\n/gm, "");
  expect(reported(story)).toEqual([]);
  expect(reported(`${story}\nexpect leaders == 9\nstop`)).toEqual([expect.stringContaining("leaders == 9")]);
});
