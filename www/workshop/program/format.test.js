import { expect, test } from "vitest";
import { formatChange } from "./format.js";

const entry = (term, value) => ({ term, command: { client: "c1", seq: 1, op: "set", key: "x", value } });

test("a long list is abbreviated up to its first difference", () => {
  const log = Array.from({ length: 20 }, () => entry(1, "a"));
  expect(formatChange(log, [...log, entry(1, "b")])).toEqual({
    before: "[…20 more]",
    after: "[…20 more, x=b]",
  });
});

test("entries with the same command show their other fields", () => {
  expect(formatChange([entry(1, "a")], [entry(2, "a")]).after).toBe("[{term: 2, command: set x=a}]");
});

test("a long string keeps its difference in view", () => {
  const { before, after } = formatChange(`${"a".repeat(99)}b`, `${"a".repeat(99)}c`);
  expect([before, after]).toEqual([`…${"a".repeat(16)}b`, `…${"a".repeat(16)}c`]);
});
