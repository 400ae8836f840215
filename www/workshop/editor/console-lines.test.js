import { expect, test } from "vitest";
import { ConsoleLines, countUpTo, MAX_CHARACTERS } from "./console-lines.js";

const line = (position, text, server = "n1") => ({ position, at: 0, server, line: 1, text });
const texts = (lines) => lines.map(({ text }) => text);

test("a filter ignores case, takes its text literally and also applies to later lines", () => {
  const lines = new ConsoleLines();
  lines.add({ after: 0, lines: [line(1, "Log[1]"), line(2, "log1"), line(2, "log[1] too", "n2")] });
  lines.configure({ query: "log[1]" });
  lines.add({ after: 2, lines: [line(3, "other"), line(4, "LOG[1]", "n2")] });
  expect(texts(lines.matches)).toEqual(["Log[1]", "log[1] too", "LOG[1]"]);
  expect(lines.format("a Log[1] b")).toEqual(["a ", "Log[1]", " b"]);

  lines.configure({ server: "n2" });
  expect(texts(lines.matches)).toEqual(["log[1] too", "LOG[1]"]);
});

test("new output replaces the lines from an abandoned branch", () => {
  const lines = new ConsoleLines();
  lines.add({ after: 0, lines: [line(1, "a"), line(5, "b\nc"), line(9, "old")] });
  lines.add({ after: 5, lines: [line(7, "new")] });
  expect(texts(lines.all)).toEqual(["a", "b", "c", "new"]);
  expect(lines.matches).toEqual(lines.all);
  expect([0, 1, 4, 5, 99].map((position) => countUpTo(lines.all, position))).toEqual([0, 1, 1, 3, 4]);
});

test("long lines wrap at spaces, and a match stays marked across rows", () => {
  const lines = new ConsoleLines();
  lines.add({ after: 0, lines: [line(1, "one two three"), line(2, "x".repeat(17)), line(3, "fits all")] });
  lines.configure({ columns: 8 });
  expect(lines.rows).toEqual([0, 2, 5, 6]);
  expect([-3, 1, 2, 4, 5].map((row) => lines.matchAt(row))).toEqual([0, 0, 1, 1, 2]);

  lines.configure({ query: "two th" });
  expect(lines.format("one two three")).toEqual(["one ", "two \nth", "ree"]);
  lines.configure({ query: "three" });
  expect(lines.format("one two three").join("")).toBe("one two \nthree");
});

test("a full console keeps its first lines, and has room again if they are replaced", () => {
  const lines = new ConsoleLines();
  lines.configure({ columns: MAX_CHARACTERS });
  lines.add({ after: 0, lines: [line(1, "x".repeat(MAX_CHARACTERS)), line(2, "dropped")] });
  expect([lines.isFull, lines.all.length]).toEqual([true, 1]);

  lines.add({ after: 0, lines: [line(1, "new")] });
  expect([lines.isFull, texts(lines.all)]).toEqual([false, ["new"]]);
});
