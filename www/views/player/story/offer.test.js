import { expect, test } from "vitest";
import { offerOf } from "./offer.js";

const NEXT = { key: "a-lesson", title: "A lesson" };
const story = (/** @type {object} */ more) =>
  /** @type {any} */ ({
    steps: [{}],
    onStory: true,
    isOver: false,
    hasMoreSteps: true,
    isFree: false,
    pause: null,
    ...more,
  });
const offerWith = (/** @type {object} */ state, /** @type {any} */ { frame, ...more } = {}) =>
  offerOf({
    story: story(state),
    frame: { storyWaits: false, off: [], holds: [], checks: { broken: [] }, ...frame },
    isPlaying: false,
    ...more,
  });
const OWN = { onStory: false, isFree: true };
const acted = (/** @type {object} */ outcome = {}) => ({
  frame: {
    storyWaits: true,
    scriptDone: true,
    outcome: { next: { words: "Crash n3 too", harms: true }, ...outcome },
  },
  hasActed: true,
});

test("the button continues at a pause, and the answers do at a question", () => {
  const at = (/** @type {string} */ kind, text = "") => offerWith({ pause: { kind, text } });
  expect(at("stop")).toEqual({ kind: "proceed", words: "Next", lit: true });
  expect(at("invite", "Crash n1")).toEqual({ kind: "proceed", words: "Crash n1", lit: true });
  expect(at("ask")).toEqual({ kind: "proceed", words: "Just show me", lit: false });
  expect(at("goal"), "an act would solve it").toEqual({ kind: "play", words: "Let time run", lit: false });
});

test("the button offers an action in every state", () => {
  expect(offerWith({})).toEqual({ kind: "play", words: "Next", lit: true }); // after a step back
  expect(offerWith({}, { isPlaying: true }).words).toBe("Skip");
  expect(offerWith({ isFree: true }, { isPlaying: true }).kind).toBe("halt");
  expect(offerWith({ isFree: true }, { away: "Back to your run" }).words).toBe("Back to your run");
  expect(offerWith({ isOver: true }, { next: NEXT }).words).toBe("Next lesson");
  expect(offerWith({ isOver: true }).kind).toBe("again");
});

test("after an action, the user is offered another action rather than a way out", () => {
  expect(offerWith(OWN, { ...acted(), isPlaying: true, isReacting: true })).toEqual({
    kind: "ahead",
    words: "Skip ahead",
    lit: false,
  });
  for (const isPlaying of [true, false])
    expect(offerWith(OWN, { ...acted(), isPlaying })).toEqual({
      kind: "act",
      words: "Crash n3 too",
      lit: true,
      isDestructive: true,
    });
  expect(offerWith(OWN, acted({ stirs: true })).words).toBe("Let time run");
});

test("a search for a violation is only offered where one can be started", () => {
  const unharmed = acted({ seeksHarm: true });

  expect(offerWith(OWN, { ...unharmed, searches: true }).kind).toBe("breaks");
  expect(offerWith(OWN, { ...unharmed, searches: false }).kind).toBe("act");
});

test("with a rule off, the button skips to the violation and then switches the rule back on", () => {
  const frame = { storyWaits: true, off: [{}], scriptDone: true };
  expect(offerWith(OWN, { frame, isPlaying: true }).kind).toBe("ahead");
  expect(offerWith(OWN, { frame })).toEqual({ kind: "return", words: "Switch it on again", lit: true });
});

test("a replay without a rule can be resumed until it has ended", () => {
  const frame = { storyWaits: true, off: [{}] };
  expect(offerWith(OWN, { frame })).toEqual({ kind: "play", words: "Resume", lit: true });
  expect(offerWith(OWN, { frame: { ...frame, scriptDone: true } }).kind).toBe("return");
});

test("in a puzzle, the button starts playback but never acts, and leads to the next puzzle once solved", () => {
  const tried = (/** @type {object} */ attempt, more = {}) =>
    offerWith(OWN, {
      frame: {
        storyWaits: true,
        scriptDone: true,
        at: 5,
        attempt: { deadline: 5, moves: 1, of: 2, reached: false, ...attempt },
      },
      next: NEXT,
      ...more,
    }).words;
  expect(tried({}, { isPlaying: true })).toBe("Skip ahead");
  expect(tried({})).toBe("Let time run");
  expect(tried({ moves: 2, deadline: 6 }), "the goal hasn't had its time").toBe("Let time run");
  expect(tried({ moves: 2 })).toBe("Try again");
  expect(tried({ reached: true })).toBe("Next puzzle");
});
