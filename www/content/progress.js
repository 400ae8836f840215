// Stores the user's progress in each lesson. It never leaves the browser.

import { readStorage, storedText, storeText } from "../ui/storage.js";

const KEY = "consensus-playground.lessons";
/** The version of the stored format. Progress that was stored without a version number has version 1. */
const VERSION = 1;
const NEWER =
  "Your progress was saved by a newer version of this site, so it can't be shown or updated here. " +
  "It hasn't been changed. Reload the page to get the latest version.";
const NOT_STORED =
  "Your browser's storage is full or blocked, so your progress in the course can't be saved.";

/**
 * @typedef {object} LessonProgress
 * @property {number} step the furthest step the user has seen, counting from 1
 * @property {number} of the number of steps in the lesson
 * @property {boolean} isDone
 * @property {number} [moves] the user's best solution in moves, if the lesson is a puzzle
 */

/**
 * @typedef {object} CourseProgress
 * @property {string} last the key of the most recently opened lesson, or an empty string
 * @property {Record<string, LessonProgress>} lessons by lesson key
 */

/** Returns the stored object, which is empty if the stored text is missing or corrupt. */
function stored() {
  try {
    return JSON.parse(storedText(KEY)) ?? {};
  } catch {
    return {};
  }
}

const isNewer = () => stored().version > VERSION;

/** Returns the reason why progress isn't being saved, or an empty string. */
export function progressError() {
  if (isNewer()) return NEWER;
  return storedText(KEY) === readStorage(KEY) ? "" : NOT_STORED;
}

/** @returns {CourseProgress} */
export function courseProgress() {
  return sanitiseProgress(isNewer() ? {} : stored());
}

/**
 * Stores the progress, unless that would overwrite a newer version's.
 * @param {CourseProgress} progress
 */
function store(progress) {
  if (!isNewer()) storeText(KEY, JSON.stringify({ version: VERSION, ...progress }));
}

/**
 * @param {any} stored
 * @returns {CourseProgress}
 */
function sanitiseProgress({ last, lessons }) {
  const isCount = (/** @type {unknown} */ value) => Number.isInteger(value) && Number(value) > 0;
  const valid = Object.entries(lessons ?? {}).filter(([, one]) => isCount(one?.step) && isCount(one?.of));

  return {
    last: typeof last === "string" ? last : "",
    lessons: Object.fromEntries(
      valid.map(([key, { step, of, isDone, moves }]) => [
        key,
        {
          step: Math.min(step, of), // the lesson may have been shortened
          of,
          isDone: isDone === true,
          ...(isCount(moves) && { moves }),
        },
      ]),
    ),
  };
}

/**
 * Migrates the progress of lessons whose keys have changed. A renamed lesson keeps its progress. A lesson that
 * was merged into another one counts as a start on that one, because the user has only seen part of it.
 * @param {Record<string, string>} moved maps old keys to current ones, followed by a step if they were merged
 */
export function moveProgress(moved) {
  const { last, lessons } = courseProgress();
  const former = Object.keys(lessons).filter((key) => Object.hasOwn(moved, key));
  if (former.length === 0) return;

  for (const key of former) {
    const [target, first] = moved[key].split("/");
    const step = Number(first);
    const carried = first ? { step, of: Math.max(step, lessons[key].of), isDone: false } : lessons[key];
    const own = lessons[target];
    // The successor's own position wins over a merged part's, so that resuming it doesn't skip any steps.
    if (!own || (carried.isDone && !own.isDone)) lessons[target] = carried;
    delete lessons[key];
  }

  store({ last: Object.hasOwn(moved, last) ? moved[last].split("/")[0] : last, lessons });
}

/**
 * Records that the user has reached a step of a lesson.
 * @param {string} key the lesson's key
 * @param {LessonProgress} here
 */
export function noteProgress(key, { step, of, isDone, moves = Number.POSITIVE_INFINITY }) {
  const { lessons } = courseProgress();
  const before = lessons[key];
  const best = Math.min(moves, before?.moves ?? moves);
  lessons[key] = { step: Math.max(step, before?.step ?? 0), of, isDone: isDone || before?.isDone === true };
  if (best < Number.POSITIVE_INFINITY) lessons[key].moves = best;
  store({ last: key, lessons });
}
