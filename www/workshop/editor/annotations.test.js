import { expect, test } from "vitest";
import { focusOf, marksOf } from "./annotations.js";

test("output from a loop is cut short", () => {
  const output = Array.from({ length: 50 }, (_, n) => ({ line: 3, text: String(n) }));
  const { annotations } = marksOf({ lines: [3], changes: [], output, warnings: [], error: null });
  expect(annotations.map(({ text }) => text)).toEqual(["0", "1", "2", "3", "4", "… and 45 more"]);
});

test("the editor scrolls to the handler, unless a helper threw", () => {
  const fits = (first, last) => last - first < 15;
  const lines = [90, 20, 91, 92];
  expect(focusOf({ lines, annotations: [] }, fits)).toEqual([90, 92]);
  expect(focusOf({ lines, annotations: [{ line: 20, kind: "error" }] }, fits)).toEqual([20, 20]);
});
