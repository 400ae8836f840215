import { expect, test } from "vitest";
import { answerAt, answerOfEntry, asksForLine, openAnswers, targetOfAnswer } from "./picture-answers.js";

const answers = (...texts) =>
  texts.map((text) => ({ text, place: /^n\d/.exec(text)?.[0] ?? null, without: [] }));
const cell = (chip) => ({ chip });

test("an answer refers to an entry if it starts with the entry's command", () => {
  const asked = answers("x=1: it comes last", "x=10", "None of them");
  expect([cell("x=1"), cell("x=10"), cell("x=2"), cell("")].map((one) => answerOfEntry(asked, one))).toEqual([
    0, 1, -1, -1,
  ]);
  expect(asksForLine(asked)).toBe(false);
});

test("an answer about the commit line refers to the entry before the line", () => {
  const asked = answers("Up to x=1: a majority has it", "Up to x=2", "Nothing");
  expect([cell("x=1"), cell("x=2"), cell("Nothing")].map((one) => answerOfEntry(asked, one))).toEqual([
    0, 1, -1,
  ]);
  expect(asksForLine(asked)).toBe(true);
});

test("clicking a server or an entry selects its answer", () => {
  const asked = answers("Nobody", "n2: it is alive");
  expect([answerAt(asked, "n2"), answerAt(asked, targetOfAnswer(0)), answerAt(asked, "n1")]).toEqual([
    1, 0, -1,
  ]);
});

test("only the question at the current pause can be answered", () => {
  const pause = /** @type {any} */ ({ kind: "ask", answers: answers("x=1") });
  expect(openAnswers({ onStory: true, pause })).toHaveLength(1);
  expect(openAnswers({ onStory: false, pause })).toEqual([]);
  expect(openAnswers({ onStory: true, pause: { ...pause, kind: "stop" } })).toEqual([]);
});
