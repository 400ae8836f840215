import { expect, test } from "vitest";
import { nextStep } from "./next-lesson.js";

const lesson = (key) => ({ key, title: `The ${key}`, minutes: 2 });
const all = ["a", "b", "c"].map(lesson).concat({ ...lesson("p"), isPuzzle: true });
const essentials = [all[2], all[0]];
const done = { step: 3, of: 3, isDone: true };

test.each([
  ["a new user starts with the first essential lesson", "", {}, "Start here", "#c"],
  [
    "an unsolved puzzle doesn't open on its solution",
    "p",
    { p: { step: 3, of: 3 } },
    "Continue: The p",
    "#p",
  ],
  ["a returning user continues the essentials", "c", { c: done }, "Continue: The a", "#a"],
  ["the other lessons follow the essentials", "a", { a: done, c: done }, "Continue: The b", "#b"],
  ["an unfinished lesson resumes at its step", "b", { b: { step: 2, of: 5 } }, "Continue: The b", "#b/2"],
  [
    "the sandbox follows the last lesson",
    "c",
    { a: done, b: done, c: done, p: done },
    "Open the sandbox",
    "?play=free",
  ],
  ["progress in a removed lesson is ignored", "x", { x: done }, "Start here", "#c"],
])("%s", (_, last, lessons, words, address) => {
  expect(nextStep(essentials, all, { last, lessons })).toMatchObject({ words, address });
});
