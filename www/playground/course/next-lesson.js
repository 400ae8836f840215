// Chooses where the main button on the Learn page leads.

/** @import { Lesson } from "virtual:course" */
/** @import { CourseProgress } from "../../content/progress.js" */

/**
 * Returns the first story for a newcomer. After that, it's the lesson they left unfinished, or else the first
 * unfinished lesson of the essentials, and then of the whole course.
 * @param {boolean} hasSeenStory
 * @param {Lesson[]} essentials
 * @param {Lesson[]} all
 * @param {CourseProgress} progress
 * @returns {{ words: string, address: string, key: string }} `key` names the lesson
 */
export function nextStep(hasSeenStory, essentials, all, { last, lessons: seen }) {
  const isInCourse = all.some(({ key }) => seen[key]);
  if (!isInCourse && !hasSeenStory) return { key: "", words: "Start here", address: "" };

  const isOpen = (/** @type {Lesson} */ { key }) => !seen[key]?.isDone;
  const next = all.find((one) => one.key === last && isOpen(one)) ?? [...essentials, ...all].find(isOpen);
  if (!next) return { key: "", words: "Open the sandbox", address: "?play=free" };

  const { key, title } = next;
  const { step = 1 } = seen[key] ?? {};
  return {
    key,
    words: isInCourse ? `Continue: ${title}` : "Start the course",
    address: step > 1 ? `#${key}/${step}` : `#${key}`,
  };
}
