// Chooses where the main button on the Learn page leads.

/** @import { Lesson } from "virtual:course" */
/** @import { CourseProgress } from "../../content/progress.js" */

/**
 * Returns the lesson that the user left unfinished, or else the first unfinished lesson of the essentials, and then
 * of the whole course.
 * @param {Lesson[]} essentials
 * @param {(Lesson & { isPuzzle?: boolean })[]} all
 * @param {CourseProgress} progress
 * @returns {{ words: string, address: string, key: string }} `key` names the lesson
 */
export function nextStep(essentials, all, { last, lessons: seen }) {
  const isInCourse = all.some(({ key }) => seen[key]);
  const isOpen = (/** @type {Lesson} */ { key }) => !seen[key]?.isDone;
  const next = all.find((one) => one.key === last && isOpen(one)) ?? [...essentials, ...all].find(isOpen);
  if (!next) return { key: "", words: "Open the sandbox", address: "?play=free" };

  const { key, title } = next;
  // The later steps of a puzzle are its solution.
  const isPuzzle = all.some((one) => one.key === key && one.isPuzzle);
  const step = isPuzzle ? 1 : (seen[key]?.step ?? 1);
  return {
    key,
    words: isInCourse ? `Continue: ${title}` : "Start here",
    address: step > 1 ? `#${key}/${step}` : `#${key}`,
  };
}
