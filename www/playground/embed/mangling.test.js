import { expect, test } from "vitest";
import { Run } from "../../../tests/javascript/engines.js";
import { addAdvice, lostLines, manglingOf } from "./mangling.js";

const connection = { request: (ask) => ask({ call: async (_, [[method, args]]) => [Run[method](...args)] }) };

/** Asks about a scenario that is in the element's `content`, its `pre` or its `text` attribute. */
function signsIn(written, where = "content") {
  const host = { hasAttribute: (name) => name === where, querySelector: (name) => name === where };
  return manglingOf({ host, connection }, written);
}

test.each([
  "# Five ZooKeeper servers protocol zab servers 5",
  "#1: a story consensus 1 protocol raft",
  '# A crash until leader within 2s crash leader caption "Gone" stop',
  "// The leader crashes servers 5",
  "servers 5 // it's five servers protocol zab # and a crash crash n5",
  "names alice bob carol protocol zab servers 5",
  "option pre-vote on # avoid disruption option reads local option no-op off",
])("%j has lost some lines, which everybody is told", async (line) => {
  expect(lostLines(await signsIn(line))).toEqual({
    errors: [expect.stringContaining("<pre>")],
    warnings: [],
  });
});

test.each([
  "protocol zab # ZooKeeper servers 5",
  "servers 5 # also try protocol zab",
  "without up-to-date-log # see what happens without commit-own-term-only",
  "crash n1 # and then crash n2",
])("%j may have lost a line, which only its author is told", async (line) => {
  expect(lostLines(await signsIn(line))).toEqual({
    errors: [],
    warnings: [expect.stringContaining("<pre>")],
  });
  expect(await signsIn(line, "pre")).toBe("");
});

test.each([
  "servers 5",
  "# The protocol is Raft, with three servers",
  "# servers 5",
  "servers 5 # or servers 7",
  "option reads local # or option reads lease",
  "servers 5 # protocol zab",
  "servers 5 // the servers never stop",
  "names stop heal link",
  'title "Lesson # one: protocol zab"',
  "submit set url=http://a.example/run",
  "at 1s #2 crash n1",
  "#1 comes first\nservers 5",
  undefined,
])("%j is as its author wrote it", async (text) => {
  expect(await signsIn(text)).toBe("");
});

test.each([
  ["protocol zab servers 5", "<pre>"],
  ["option prevote on servers 5", "<pre>"],
  ["1consensus 1\n2protocol zab", "line numbers"],
  ["protocol zab\nservers 5\n1\n2", "line numbers"],
  ["Loading…", "content is read as its scenario"],
  ["Read on.\n3 of them are enough.", "content is read as its scenario"],
  ["option prevote on", /^invalid$/],
  ["severs 5", /^invalid$/],
  ["Loading…", /^invalid$/, "text"],
])("the error for %j matches %s", async (text, advice, where = "content") => {
  const error = new Error("invalid");
  addAdvice(error, await signsIn(text, where));
  expect(error.message).toMatch(advice);
});
