import { expect, test } from "vitest";
import { nextStep } from "./next-lesson.js";

const lesson = (key) => ({ key, title: `${key} holds`, name: `The ${key}`, minutes: 2 });
const all = ["a", "b", "c"].map(lesson);
const essentials = [all[2], all[0]];
const done = { step: 3, of: 3, isDone: true };
const stagesWith = (...states) =>
  ["story", "rules", "game"].map((key, n) => ({
    key,
    name: key,
    address: `?${key}`,
    state: states[n] ?? "",
  }));

test.each([
  ["a new user starts with the first story", [], "Start here", "?story"],
  ["the rule cards follow the story", ["done"], "Continue: rules", "?rules"],
  ["the game follows the rule cards", ["done", "done"], "Continue: game", "?game"],
  [
    "the course follows the game, even if earlier stages were skipped",
    ["", "", "begun"],
    "Start the course",
    "#c",
  ],
])("%s", (_, states, words, address) => {
  const next = nextStep(stagesWith(...states), essentials, all, { last: "", lessons: {} });
  expect(next).toMatchObject({ words, address });
});

test.each([
  ["a returning user continues the essentials", "c", { c: done }, "Continue: The a", "#a"],
  ["the other lessons follow the essentials", "a", { a: done, c: done }, "Continue: The b", "#b"],
  ["an unfinished lesson resumes at its step", "b", { b: { step: 2, of: 5 } }, "Continue: The b", "#b/2"],
  [
    "the sandbox follows the last lesson",
    "c",
    { a: done, b: done, c: done },
    "Open the sandbox",
    "?play=free",
  ],
  ["progress in a removed lesson is ignored", "x", { x: done }, "Start here", "?story"],
])("%s", (_, last, lessons, words, address) => {
  expect(nextStep(stagesWith(), essentials, all, { last, lessons })).toMatchObject({ words, address });
});
