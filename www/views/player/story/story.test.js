import { beforeEach, expect, test, vi } from "vitest";
import { Story, stepAt, stepsOf } from "./story.js";

const INFO = /** @type {any} */ ({
  story: [
    { line: 2, kind: "caption", text: "n1 leads. What if it dies?" },
    { line: 3, kind: "invite", text: "Crash n1" },
    { line: 6, kind: "caption", text: "It is gone." },
    { line: 7, kind: "stop", text: "" },
    { line: 8, kind: "ask", text: "Who leads next?" },
    { line: 12, kind: "caption", text: "n2." },
  ],
});
const ask = {
  kind: "ask",
  does: "",
  text: "Who leads next?",
  answers: [{ text: "n2" }, { text: "Nobody" }],
  line: 8,
};
const stop = { kind: "stop", does: "", text: "", answers: [], line: 7 };

/** @param {object} more */
function frame(more) {
  return /** @type {any} */ ({
    line: 0,
    onStory: true,
    scriptDone: false,
    pause: null,
    question: null,
    looks: [],
    said: [],
    storyWaits: false,
    ...more,
  });
}

function begun() {
  const story = new Story();
  story.begin(INFO);
  return story;
}

beforeEach(() => vi.useFakeTimers());

test("steps have text and record whether a pause follows them", () => {
  const steps = stepsOf(INFO);
  expect(steps.map(({ kind }) => kind)).toEqual(["caption", "caption", "ask", "caption"]);
  expect(steps.map(({ waits }) => waits)).toEqual([true, true, false, false]);
});

test("the current step is the last one reached or the one that is paused", () => {
  const steps = stepsOf(INFO);
  expect(stepAt(steps, 0, null)).toBe(-1);
  expect(stepAt(steps, 3, null)).toBe(0);
  expect(stepAt(steps, 8, /** @type {any} */ (ask))).toBe(2);
  expect(stepAt(steps, 8, null)).toBe(1);
  expect(stepAt(steps, 13, null)).toBe(3);
});

test("leaving the story preserves its position", () => {
  const story = begun();
  story.update(frame({ line: 7, pause: stop }));
  expect(story.now).toBe(1);
  story.update(frame({ line: 40, onStory: false }));
  expect([story.now, story.onStory]).toEqual([1, false]);
});

test("an answer and its outcome are preserved when more questions follow", () => {
  const story = begun();
  story.answer(1);
  expect(story.answers.size).toBe(0); // nothing was asked
  story.update(frame({ line: 8, pause: ask }));
  story.answer(1);
  const question = { line: 8, text: ask.text, answers: ask.answers, right: 0 };
  story.update(frame({ line: 13, question }));
  story.update(frame({ line: 20, question: { ...question, line: 15, right: null } }));
  expect([story.answers.get(8), story.asked.get(8)?.right]).toEqual([1, 0]);
});

test("autoplay waits for the reading time and only continues once", () => {
  const story = begun();
  const advance = vi.fn();
  story.update(frame({ line: 7, pause: stop }));
  story.scheduleAutoplay(false, advance);
  vi.advanceTimersByTime(60_000);
  expect(advance).not.toHaveBeenCalled();
  story.startAutoplay();
  story.scheduleAutoplay(false, advance);
  vi.advanceTimersByTime(1_000);
  story.scheduleAutoplay(false, advance);
  vi.advanceTimersByTime(999);
  expect(advance).not.toHaveBeenCalled();
  vi.advanceTimersByTime(2);
  expect(advance).toHaveBeenCalledTimes(1);
});

test("autoplay waits while the clock is held, off the story and at pauses meant for the user", () => {
  const story = begun();
  const advance = vi.fn();
  story.startAutoplay();
  story.update(frame({ line: 7, pause: stop }));
  story.scheduleAutoplay(true, advance);
  vi.advanceTimersByTime(60_000);
  story.update(frame({ line: 7, pause: stop, onStory: false }));
  story.scheduleAutoplay(false, advance);
  vi.advanceTimersByTime(60_000);
  story.update(frame({ line: 7, pause: { ...stop, kind: "invite", does: "without" } }));
  story.scheduleAutoplay(false, advance);
  vi.advanceTimersByTime(60_000);
  expect(advance).not.toHaveBeenCalled();
});

test("a story is over after its last step, even if that step is a pause", () => {
  const story = begun();
  story.update(frame({ line: 12 }));
  expect([story.isOver, story.hasJustEnded]).toEqual([false, false]);
  story.update(frame({ line: 13, scriptDone: true }));
  expect([story.isOver, story.hasJustEnded]).toEqual([true, true]);
  story.update(frame({ line: 13, scriptDone: true }));
  expect([story.hasJustEnded, story.isContinued]).toEqual([false, false]);
  story.update(frame({ line: 14, scriptDone: true })); // an action by the user
  expect(story.isContinued).toBe(true);
  story.begin(/** @type {any} */ ({ story: INFO.story.slice(0, 4) }));
  story.update(frame({ line: 7, pause: stop }));
  expect(story.isOver).toBe(true);
});

test("a caption directly before a question is shown with it", () => {
  const story = new Story();
  const said = { line: 2, kind: "caption", text: "n1 stands for election." };
  story.begin(/** @type {any} */ ({ story: [said, { line: 3, kind: "ask", text: "How does it ask?" }] }));
  story.update(frame({ line: 3, pause: { ...ask, line: 3 } }));
  expect(story).toMatchObject({ words: "n1 stands for election.", showsTwoSteps: true });

  const waited = begun();
  waited.update(frame({ line: 8, pause: ask }));
  expect(waited).toMatchObject({ words: "", showsTwoSteps: false });
});

test("the verdict appears once the run has decided, and lasts through the next step", () => {
  const story = begun();
  story.update(frame({ line: 8, pause: ask }));
  story.answer(1);
  expect(story.verdict).toBeNull();
  const answers = [
    { text: "n2", without: [] },
    { text: "Nobody", without: ["a-rule"] },
  ];
  const question = { line: 8, text: "n1 is down. Who leads next?", answers, right: 0 };
  const asked = { line: 8, question: "Who leads next?", shown: 1 };
  story.update(frame({ line: 13, question }));
  expect(story.verdict).toEqual({ ...asked, isRight: false, words: "Nobody" });
  story.answers.set(8, 0);
  expect(story.verdict, "who was right may see the other answer come true").toEqual({
    ...asked,
    isRight: true,
    words: "n2",
  });
});

test("an answer that names a server can be looked up by it while the question is open", () => {
  const story = begun();
  const answers = [
    { text: "n2: it is alive", place: "n2" },
    { text: "Nobody", place: null },
  ];
  story.update(frame({ line: 8, pause: { ...ask, answers } }));
  expect([story.answerAt("n2"), story.answerAt("n1"), story.answerAt("")]).toEqual([0, -1, -1]);
  story.update(frame({ line: 8, pause: { ...ask, answers }, onStory: false }));
  expect(story.answerAt("n2")).toBe(-1);
});

test("a step keeps the caption it was shown with, even in a link created after leaving the story", () => {
  const story = begun();
  story.update(frame({ line: 3, said: [{ line: 2, text: "n3 leads." }] }));
  expect(story.textOf(story.steps[0])).toBe("n3 leads.");
  expect(story.textOf(story.steps[1])).toBe("It is gone.");
  const strange = begun();
  strange.update(frame({ line: 7, onStory: false, said: [{ line: 6, text: "It is gone: 1." }] }));
  expect([strange.now, strange.textOf(strange.steps[1])]).toEqual([1, "It is gone: 1."]);
  strange.update(frame({ line: 30, onStory: false }));
  expect(strange.now).toBe(1);
});

test("the memory of a story that the user has left holds no frame", () => {
  const story = begun();
  const off = [{ key: "majority", words: "A majority is over half of all servers." }];
  story.update(frame({ position: 9, pause: { ...stop, does: "without" }, off, nodes: [{ name: "n1" }] }));
  story.update(frame({ onStory: false, storyWaits: true }));

  const last = { position: 9, onStory: true, pause: { does: "without" }, off: [{ key: "majority" }] };
  expect(story.memory.last).toEqual(last);
});
