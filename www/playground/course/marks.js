// Shows the user's progress on a landing page's links to lessons and puzzles.

import { progressError } from "../../content/progress.js";

/** @import { CourseProgress, LessonProgress } from "../../content/progress.js" */

/**
 * @param {CourseProgress} progress
 * @param {string} [next] the key of the lesson to highlight
 */
export function markLessons({ lessons }, next) {
  showError(progressError());
  for (const link of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll("[data-lesson]"))) {
    const { lesson = "" } = link.dataset;
    mark(link, lessons[lesson]);
    link.ariaCurrent = lesson === next ? "step" : null;
  }
}

/** @param {string} message empty if there is no error */
function showError(message) {
  document.querySelector(".error")?.remove();
  if (!message) return;
  const alert = Object.assign(document.createElement("p"), { className: "error", textContent: message });
  alert.setAttribute("role", "alert");
  document.querySelector("main")?.prepend(alert);
}

/**
 * Marks a lesson as finished or in progress.
 * @param {HTMLElement} link
 * @param {LessonProgress | undefined} progress
 */
function mark(link, progress) {
  const { step = 0, of = 1, isDone = false, moves = 0 } = progress ?? {};
  const solved = moves ? `solved in ${moves}` : "";
  link.dataset.state = isDone ? "done" : step ? "begun" : "";
  link.setAttribute("aria-description", isDone ? solved || "done" : step ? `step ${step} of ${of}` : "");

  const bar = link.querySelector("progress");
  if (bar) Object.assign(bar, { value: step, max: of });
  const minutes = link.querySelector(".minutes");
  if (minutes && solved) minutes.textContent = solved;
}
