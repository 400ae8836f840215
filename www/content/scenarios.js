// The built-in scenarios (a first story for each protocol, and the lessons) and the order in which the course
// presents them.

import { chapters, essentials, keyOf, moved, unlisted } from "virtual:course";
import { opening, title as openingTitle } from "virtual:opening";
import { track } from "../ui/pending.js";
import { courseProgress, moveProgress } from "./progress.js";
import { FIRST } from "./protocols.js";

/** Loaders for each protocol's first scenario, by file name. The default one is bundled with the page. */
const STARTS = import.meta.glob("./starts/*.scenario", { query: "?raw", import: "default" });

/** The scenario that the page opens with. */
export function openingScenario() {
  return opening;
}

/**
 * Returns a protocol's first story.
 * @param {string} protocol
 * @returns {Promise<string>}
 */
export async function firstStory(protocol) {
  const load = STARTS[`./starts/${protocol}.scenario`];
  return protocol === FIRST || !load ? opening : String(await load());
}

/** The title of the first scenario. */
export const START_TITLE = openingTitle;

/**
 * Returns true for the question that ends a chapter, whose title makes no claim.
 * @param {string} title
 */
export function isQuestion(title) {
  return title.endsWith("?");
}

export const PUZZLES = "puzzles";

/**
 * @typedef {import("virtual:course").Lesson & {
 *   chapter: typeof import("virtual:course").chapters[number],
 *   isQuestion: boolean,
 * }} Lesson
 */

/**
 * All lessons in course order, followed by the unlisted ones.
 * @type {Lesson[]}
 */
const all = [...chapters, unlisted].flatMap((chapter) =>
  chapter.lessons.map((one) => ({ ...one, chapter, isQuestion: isQuestion(one.title) })),
);
const essentialLessons = essentials.flatMap(({ key }) => all.filter((one) => one.key === key));

moveProgress(moved);

/** Returns the keys of the puzzles. */
export function puzzleKeys() {
  return all.filter(({ chapter }) => chapter.key === PUZZLES).map(({ key }) => key);
}

/**
 * Finds a lesson by its current or former key or title.
 * @param {{ key?: string, title?: string }} what
 */
export function findLesson({ title = "", key = keyOf(title) }) {
  const [currentKey] = (moved[key] ?? key).split("/");
  // A lesson keeps the key that its first title gave it, so that title still finds it.
  return all.find((one) => one.key === currentKey || one.title === title);
}

/** Returns the lessons of the lecture in the URL, if there is one. */
function lectureLessons() {
  const options = globalThis.location?.search;
  if (!options) return [];
  const keys = new URLSearchParams(options).get("lessons")?.split(",") ?? [];
  const chosen = keys.map((key) => findLesson({ key })); // the link may be older than a lesson's current key
  return all.filter((one) => chosen.includes(one));
}

/** The destinations after the last essential lesson, and after the last lesson of the course. */
export const RULES_PAGE = {
  key: "rules",
  title: "Switch off any of Raft's rules",
  words: "See all the rules",
};
export const COURSE_PAGE = { key: "course", title: "The course", words: "Back to the course" };

/**
 * Returns the lesson that follows `lesson`, or the first story if it's undefined. That's the lecture's next
 * lesson, or the next unfinished essential lesson, or else the next in course order.
 * @param {Lesson | undefined} lesson
 */
function nextLesson(lesson) {
  const after = (/** @type {Lesson[]} */ plan) => plan.slice(lesson ? plan.indexOf(lesson) + 1 : 0);
  const session = lectureLessons();
  if (session.length > 0 && (!lesson || session.includes(lesson))) return after(session)[0] ?? null;

  const { lessons: seen } = courseProgress();
  const isEssential = !lesson || essentialLessons.includes(lesson);
  if (lesson === essentialLessons.at(-1)) return RULES_PAGE;
  const next = isEssential && after(essentialLessons).find(({ key }) => !seen[key]?.isDone);
  return next || (after(all).find(({ chapter }) => chapter !== unlisted) ?? COURSE_PAGE);
}

/**
 * Returns true if the story with this title is built in.
 * @param {string} title
 */
export function isBuiltIn(title) {
  return title === START_TITLE || findLesson({ title }) !== undefined;
}

/**
 * Returns true for the stories that come before the course teaches the messages' real names, in its second lesson.
 * @param {string} title
 */
export function usesEverydayWords(title) {
  return title === START_TITLE || findLesson({ title }) === all[0];
}

/**
 * Returns the small print below a lesson's conclusion.
 * @param {Lesson | undefined} lesson
 */
function endingOf(lesson) {
  // Watching a puzzle's solution doesn't complete it.
  if (!lesson || lesson.chapter.key === PUZZLES) return "";
  return lesson.isQuestion ? "Lesson complete." : `Lesson complete: ${lesson.title}.`;
}

/**
 * Returns the small print that ends the last essential lesson, or an empty string for any other run.
 * @param {string} title the run's title
 */
export function endOfEssentials(title) {
  if (findLesson({ title }) !== essentialLessons.at(-1)) return "";

  const { lessons: seen } = courseProgress();
  return essentialLessons.slice(0, -1).every(({ key }) => seen[key]?.isDone)
    ? "Lesson complete. You've finished all the essentials."
    : "Lesson complete. That was the last of the essentials.";
}

/**
 * Returns the lesson that follows a run in the course, and the small print for the run's end.
 * @param {string} title the run's title
 */
export function lessonAfter(title) {
  const lesson = findLesson({ title });
  const next = title === START_TITLE || lesson ? nextLesson(lesson) : null;
  const arePuzzles = next && [lesson, next].every((one) => puzzleKeys().includes(one?.key ?? ""));
  return { ending: endingOf(lesson), next: arePuzzles ? { ...next, words: "Next puzzle" } : next };
}

/**
 * Parses a lesson address such as `a-split-vote-elects-nobody` or `a-split-vote-elects-nobody/4`. Trailing
 * punctuation, such as a copied full stop, is ignored. A non-numeric step becomes NaN, which opens the first step.
 *
 * A mistyped name also counts as a lesson address, because no run link starts with lowercase letters and a
 * hyphen. `lesson` then suggests the right name.
 * @param {string} fragment the part of the URL after the #
 */
export async function parseLessonAddress(fragment) {
  const [, key = "", step] = /^([a-z0-9-]+)(?:\/(.*?))?[^\w%=]*$/.exec(fragment) ?? [];
  const lesson = findLesson({ key });
  const [, first] = (moved[key] ?? "").split("/");
  return lesson || /^[a-z]+-/.test(key)
    ? { key: lesson?.key ?? key, step: Number(first || step || 1) }
    : null;
}

/**
 * Returns a lesson's scenario text.
 * @param {string} key
 */
export async function lesson(key) {
  const { lessonText } = await track(import("./lesson-texts.js"));
  return lessonText(key);
}
