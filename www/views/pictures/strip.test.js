import { expect, test } from "vitest";
import { rowsOf } from "./strip.js";

const parse = (text) => text.match(/\d+/g)?.map((row) => [...row].map(Number)) ?? [];

test.each([
  ["an ordinary story has two steps to a row", 5, "", "01 23 4"],
  ["a rule's story has one pair to a row", 10, "37 48 69", "01 2 37 48 5 69"],
  ["a failure appears beside each of its partners", 5, "23 24", "01 23 24"],
])("%s", (_, count, pairs, rows) => {
  expect(rowsOf(count, parse(pairs))).toEqual(parse(rows));
});
