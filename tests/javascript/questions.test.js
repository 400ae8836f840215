// Checks that a student can't answer the course's questions from the position or the length of the answers.

import { expect, test } from "vitest";
import { course, essentialLessons } from "../../scripts/build/course.mjs";
import { loadEngine } from "../../scripts/build/engine.mjs";
import { lesson } from "../../www/content/scenarios.js";

const { Beside, Run } = await loadEngine();

/** How far a strategy's share of right answers may be from that of guessing at random. */
const TOLERANCE = 0.1;

/** Each strategy picks an answer's index, given the answers' lengths. */
const STRATEGIES = {
  first: () => 0,
  last: (lengths) => lengths.length - 1,
  longest: (lengths) => lengths.indexOf(Math.max(...lengths)),
  shortest: (lengths) => lengths.indexOf(Math.min(...lengths)),
};

const isQuestion = ({ kind }) => kind === "ask";

/** Returns the answers to each of a lesson's questions, and the index of the right one. */
function questionsOf(text) {
  if (/^compare /m.test(text)) {
    const { steps } = Beside.fromText(text).comparison().story;
    return steps.filter(isQuestion).map(({ answers, decided }) => ({ answers, right: decided.right }));
  }

  const run = Run.fromText(text);
  const { story } = run.info();
  return story.filter(isQuestion).map((question) => {
    run.seekLine(story.find(({ kind, line }) => kind === "caption" && line > question.line).line);
    return run.frame().question;
  });
}

test.each([
  ["the essential lessons", essentialLessons()],
  ["the whole course", course().flatMap(({ lessons }) => lessons)],
])("neither position nor length gives away the answers in %s", async (_, lessons) => {
  const texts = await Promise.all(lessons.map(({ key }) => lesson(key)));
  const questions = texts.flatMap(questionsOf);
  const byChance = questions.reduce((sum, { answers }) => sum + 1 / answers.length, 0);

  for (const [name, pick] of Object.entries(STRATEGIES)) {
    const hits = questions.filter(
      ({ answers, right }) => pick(answers.map(({ text }) => text.length)) === right,
    );
    expect(Math.abs(hits.length - byChance) / questions.length, name).toBeLessThan(TOLERANCE);
  }
});
