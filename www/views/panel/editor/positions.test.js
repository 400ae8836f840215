import { expect, test } from "vitest";
import { difference, rangeOf } from "./positions.js";

const TEXT = 'consensus 1\ncaption "Größe 🙂" x\ncrash n7\nsubmit c1';

/**
 * @param {number} line
 * @param {number} column
 */
const marked = (line, column) => {
  const { from, to } = rangeOf(TEXT, { line, column, kind: "error", text: "" });
  return TEXT.slice(from, to);
};

test("a remark underlines the word or quoted string at its position", () => {
  expect(marked(3, 7)).toBe("n7");
  expect(marked(2, 9)).toBe('"Größe 🙂"');
  expect(marked(2, 19)).toBe("x");
});

test("a remark past the end of a line or of the text underlines the last character", () => {
  expect(marked(4, 10)).toBe("1");
  expect(marked(9, 1)).toBe("submit");
});

test.each([
  ["run 1s\n", "run 1s\ncrash n1\n"],
  ["aaa", "aa"],
  ["", "x"],
  ["stop\nstop\n", "stop\n"],
  ["one\ntwo", "one\ntwo"],
])("the difference turns %j into %j", (text, other) => {
  const { from, to, insert } = difference(text, other);
  expect(text.slice(0, from) + insert + text.slice(to)).toBe(other);
});
