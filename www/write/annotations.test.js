import { expect, test } from "vitest";
import { changeText, focusOf, marksOf } from "./annotations.js";

test("a change at the end of a long value stays visible", () => {
  const log = Array.from({ length: 20 }, (_, term) => ({ term }));
  const [before, after] = [log, log.slice(0, -1)].map((value) => JSON.stringify(value));
  expect(changeText({ name: "log", before, after })).toBe(
    'log: […,{"term":18},{"term":19}] → […,{"term":18}]',
  );
});

test("output from a loop is cut short", () => {
  const output = Array.from({ length: 50 }, (_, n) => ({ line: 3, text: String(n) }));
  const { annotations } = marksOf({ lines: [3], changes: [], output, warnings: [], error: null });
  expect(annotations.map(({ text }) => text)).toEqual(["0", "1", "2", "3", "4", "… and 45 more"]);
});

test("the editor scrolls to the handler, unless a helper threw", () => {
  const lines = [90, 20, 91, 92];
  expect(focusOf({ lines, annotations: [] }, 15)).toEqual([90, 92]);
  expect(focusOf({ lines, annotations: [{ line: 20, kind: "error" }] }, 15)).toEqual([20, 20]);
});
