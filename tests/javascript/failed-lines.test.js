// Checks what a figure or a story page reports about its scenario when it opens.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { at } from "../../scripts/tools.mjs";
import { Author, Run } from "./engines.js";

const scenario = (lines) => `consensus 1\nprotocol raft\n${lines.replaceAll(" / ", "\n")}\n`;
const WHO = 'ask "Who?" / answer "n1" if leader == n1 / answer "n3" if leader == n3';
const LED = 'until leader within 2s / caption "Led"';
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
  [`${WHO} / run 1s / caption "n2" / stop`, "1: this question has 0 correct answers"],
  [`${WHO} / run 1s / caption "n2" / leave / crash n1`, "1: this question has 0 correct answers"],
  [`${WHO} / run 1s`, "1: this question has 0 correct answers"],
  [`${LED} / look entry 9 / stop`, "3: this highlights nothing"],
  [`${LED} / look n1 / look message InstallSnapshot n1->n3 / stop`, "4: this matches nothing"],
  [`${LED} / look last-crashed`, "3: this matches nothing"],
  [
    `${LED} / invite "Again" replay / replay / caption "Again" / look last-crashed / stop`,
    "6: this matches nothing",
  ],
  [`compare zab / ${LED} / look entry 9 / stop`, "4: this highlights nothing"],
  [`compare zab / ${LED} / look last-crashed / stop`, "4: this matches nothing"],
  [`compare zab / ${LED} / goal "Go" until leaders == 0 within 1 move`, "4: a comparison can't show"],
  [`compare zab / ${LED} / invite "Again" replay / replay / caption "Again"`, "4: a comparison can't play"],
  [`${LED} / invite "Again" replay`, "3: nothing happens in the second ending"],
  [`${LED} / invite "Again" replay / caption "Again" / stop`, "3: nothing happens in the second ending"],
  [`${LED} / invite "Again" replay / replay / stop`, "3: the second ending doesn't have a step"],
])("%j has one mistake, on which `verify` fails too", (lines, mistake) => {
  const text = scenario(lines);
  expect(reported(text).map((one) => one.slice(0, mistake.length))).toEqual([mistake]);

  const failures = Author.verify(text).remarks.filter(({ kind }) => kind === "failure");
  expect([...new Set(failures.map(({ line }) => line - 2))]).toEqual([Number.parseInt(mistake, 10)]);
});

test.each([
  ["a refused `try`", "try crash leader"],
  ["another hint", 'run 1s / caption "n1 leads" / stop'],
  ["an interrupted question", `${WHO} / leave / at 100ms / crash n1 / caption "Mine"`],
  ["a question that the final `run` settles", `${WHO} / crash n2 / run 2s`],
  ["a second ending with actions of its own", `${LED} / invite "Again" replay / crash n1 / caption "Down"`],
  ["a second ending that only waits", `${LED} / invite "Again" replay / run 1s / caption "Later"`],
  ["an interrupted highlight", 'caption "Soon" / look leader / leave / crash n1'],
  ["a highlight of what the step leads to", 'caption "Soon" / look leader / run 1s / stop'],
  ["a highlight of a message that has arrived", `${LED} / look message RequestVote *->* / stop`],
  ["a highlight of an entry that comes later", `${LED} / look entry 2 / stop / submit x=1 / run 1s / stop`],
  [
    "a highlight that only one protocol matches",
    `compare zab / ${LED} / look message RequestVote *->* / stop`,
  ],
])("%s isn't reported", (_, lines) => {
  expect(reported(scenario(lines))).toEqual([]);
  expect(Author.verify(scenario(lines)).remarks.filter(({ kind }) => kind !== "hint")).toEqual([]);
});

test("only the names that no server gets are an error", () => {
  const kinds = ["names A B C D", "names A B"].map((names) => Run.failedLines(scenario(names))[0].kind);
  expect(kinds).toEqual(["error", "failure"]);
});

test("a scenario that doesn't open lists all its errors, and none that only follow from another", () => {
  const errors = `servrs 5 / crsh leader / run 2 s / caption "One" / invite "Again" replay / repaly`;
  expect(() => Run.fromText(scenario(errors))).toThrow(/^line 3,.*\nline 4,.*\nline 5,.*\nline 8,.*$/);
});

test("a story's restored ending is checked, but its violation needs no `expect`", () => {
  const story = readFileSync(
    at("www/content/rules/multi-paxos/accepted-survives-crash.scenario"),
    "utf8",
  ).replace(/^expect violation .*\n/gm, "");
  expect(reported(story)).toEqual([]);
  expect(reported(`${story}\nexpect leaders == 9\nstop`)).toEqual([expect.stringContaining("leaders == 9")]);
});
