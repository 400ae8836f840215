import { expect, test, vi } from "vitest";
import { courseProgress } from "../../../www/content/progress.js";
import { ShownLesson } from "../../../www/playground/app/shown-lesson.js";

/** Opens a three-step lesson at the given step, as a link would. */
async function openedAt(step) {
  const texts = new Map();
  vi.stubGlobal("addEventListener", () => {});
  vi.stubGlobal("localStorage", {
    getItem: (key) => texts.get(key) ?? null,
    setItem: (key, text) => texts.set(key, text),
  });
  const story = { now: 0, onStory: true, steps: [{ line: 0 }, { line: 1 }, { line: 2 }], isOver: false };
  const goTo = (line) => Object.assign(story, { now: line, isOver: line === 2 });
  const run = { source: { text: "", lesson: "a", step } };
  const lesson = new ShownLesson({ story, run, player: {} });
  await lesson.toFirstStep({ run, info: { story: [] }, seekLine: async (line) => goTo(line) });
  lesson.noteStep();
  return { lesson, goTo };
}

test("opening a link to a later step doesn't count as progress", async () => {
  const { lesson, goTo } = await openedAt(3);
  expect(courseProgress()).toEqual({ last: "", lessons: {} });
  goTo(1);
  lesson.noteStep();
  goTo(2);
  lesson.noteStep();
  expect(courseProgress()).toEqual({ last: "a", lessons: { a: { step: 3, of: 3, isDone: true } } });
});

test("opening a lesson marks it as started", async () => {
  await openedAt(1);
  expect(courseProgress().lessons.a).toEqual({ step: 1, of: 3, isDone: false });
});
