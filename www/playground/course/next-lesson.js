// Chooses where the main button on the Learn page leads.

/** @import { Lesson } from "virtual:course" */
/** @import { PathPart } from "../../content/main-path.js" */
/** @import { CourseProgress } from "../../content/progress.js" */

/**
 * Returns the next step on the main path. Before the course, that's the part after the furthest one that the
 * user has reached. In the course, it's the lesson they left unfinished, or else the first unfinished lesson
 * of the essentials, and then of the whole course.
 * @param {PathPart[]} parts
 * @param {Lesson[]} essentials
 * @param {Lesson[]} all
 * @param {CourseProgress} progress
 * @returns {{ words: string, address: string, key: string }} `key` names the part or lesson
 */
export function nextStep(parts, essentials, all, { last, lessons: seen }) {
  const isInCourse = all.some(({ key }) => seen[key]);
  const part = isInCourse ? undefined : parts[parts.findLastIndex(({ state }) => state) + 1];
  if (part) {
    const { key, name, address } = part;
    return { key, address, words: part === parts[0] ? "Start here" : `Continue: ${name}` };
  }

  const isOpen = (/** @type {Lesson} */ { key }) => !seen[key]?.isDone;
  const next = all.find((one) => one.key === last && isOpen(one)) ?? [...essentials, ...all].find(isOpen);
  if (!next) return { key: "", words: "Open the sandbox", address: "?play=free" };

  const { key, name } = next;
  const { step = 1 } = seen[key] ?? {};
  return {
    key,
    words: isInCourse ? `Continue: ${name}` : "Start the course",
    address: step > 1 ? `#${key}/${step}` : `#${key}`,
  };
}
