import { expect, test } from "vitest";
import { swallowedLines, withJoiningAdvice } from "./joined-lines.js";

test.each([
  "# Five ZooKeeper servers protocol zab servers 5",
  "#1: a story consensus 1 protocol raft",
  "protocol zab # ZooKeeper servers 5",
  '# A crash until leader within 2s crash leader caption "Gone" stop',
])("the comment in %j has swallowed a line", (line) => {
  expect(swallowedLines(line)).toEqual([expect.stringContaining("<pre>")]);
});

test.each([
  "servers 5",
  "# The protocol is Raft, with three servers",
  "# servers 5",
  "servers 5 # or servers 7",
  "servers 5 # protocol zab",
  'title "Lesson # one: protocol zab"',
  "at 1s #2 crash n1",
  undefined,
])("%j is a single line", (line) => {
  expect(swallowedLines(line)).toEqual([]);
});

test("an error only blames a minifier if the line is long enough to be two", () => {
  const messageFor = (line) => withJoiningAdvice(new Error("invalid"), line).message;
  expect(messageFor("protocol zab servers 5")).toContain("<pre>");
  expect(messageFor("severs 5")).toBe("invalid");
});
