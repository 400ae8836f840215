import { expect, test, vi } from "vitest";
import { courseProgress, moveProgress, noteProgress, progressError } from "./progress.js";

/** Stubs localStorage with the given progress, and returns a function that reads it back. */
function stubStorage(value) {
  const stored = new Map([["consensus-playground.lessons", JSON.stringify(value)]]);
  vi.stubGlobal("localStorage", {
    getItem: (key) => stored.get(key) ?? null,
    setItem: (key, text) => stored.set(key, text),
  });
  return () => JSON.parse(stored.get("consensus-playground.lessons"));
}

test("progress never exceeds the last step, even if the lesson has been shortened", () => {
  stubStorage({ last: "a", lessons: { a: { step: 99, of: 5 }, b: { step: 8, of: 8, isDone: true } } });
  expect(courseProgress().lessons.a).toEqual({ step: 5, of: 5, isDone: false });
  noteProgress("b", { step: 1, of: 6, isDone: false });
  expect(courseProgress().lessons.b).toEqual({ step: 6, of: 6, isDone: true });
});

test("keeps a puzzle's best solution and ignores invalid move counts", () => {
  stubStorage({ last: "a", lessons: { a: { step: 2, of: 2, isDone: true, moves: "two" } } });
  for (const moves of [3, 2, 4]) noteProgress("a", { step: 2, of: 2, isDone: true, moves });
  noteProgress("a", { step: 1, of: 2, isDone: false });
  expect(courseProgress().lessons.a).toEqual({ step: 2, of: 2, isDone: true, moves: 2 });
});

const done = { step: 5, of: 5, isDone: true };
const begun = { step: 2, of: 5, isDone: false };

test("progress follows a renamed lesson", () => {
  stubStorage({ last: "old", lessons: { old: done, older: done, b: begun } });
  moveProgress({ old: "a", older: "b" });
  expect(courseProgress()).toEqual({ last: "a", lessons: { a: done, b: done } });
});

test("a merged lesson's progress moves to its step in the new lesson, unless that has its own progress", () => {
  stubStorage({ last: "x", lessons: { x: done, y: done, z: done, b: done, c: begun } });
  moveProgress({ x: "a/7", y: "b/3", z: "c/4" });
  const a = { step: 7, of: 7, isDone: false };
  expect(courseProgress()).toEqual({ last: "a", lessons: { a, b: done, c: begun } });
});

test("progress from a newer version gets an error and is never overwritten", () => {
  const newer = { version: 2, last: "old", lessons: { old: done }, more: "unknown" };
  const read = stubStorage(newer);
  moveProgress({ old: "a" });
  noteProgress("a", begun);
  expect(read()).toEqual(newer);
  expect(progressError()).toContain("newer version");
  expect(courseProgress().lessons).toEqual({});
});

test.each([null, 7, "text", { lessons: 3 }])("corrupt progress (%j) is replaced", (value) => {
  stubStorage(value);
  noteProgress("a", begun);
  expect([progressError(), courseProgress().lessons]).toEqual(["", { a: begun }]);
});

test("progress that the browser refuses lasts as long as the page, and gets an error", () => {
  stubStorage({});
  localStorage.setItem = () => {
    throw new DOMException("full", "QuotaExceededError");
  };
  noteProgress("a", begun);
  expect([progressError(), courseProgress().lessons]).toEqual([
    expect.stringContaining("full"),
    { a: begun },
  ]);
});
