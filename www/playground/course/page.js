// The course page's script, which shows the user's progress and where to continue. The cards and chapters are
// already in the HTML.

import { chapters, hour, moved } from "virtual:course";
import { pathProgress } from "../../content/main-path.js";
import { courseProgress, moveProgress } from "../../content/progress.js";
import { playgroundAt } from "../../ui/urls.js";
import { followPictures } from "./card-pictures.js";
import { askFirst } from "./guess.js";
import { markLessons } from "./marks.js";
import { nextStep } from "./next-lesson.js";
import { enableSearch } from "./search-field.js";
import { planSessions } from "./session.js";

const lessons = chapters.flatMap((chapter) => chapter.lessons);

function show() {
  const progress = courseProgress();
  const stages = pathProgress();
  const { words, address, key } = nextStep(stages, hour, lessons, progress);
  markLessons(progress, key);
  for (const stage of stages) {
    const link = /** @type {HTMLElement} */ (document.querySelector(`[data-stage="${stage.key}"]`));
    link.dataset.state = stage.state;
    link.setAttribute("aria-description", stage.state);
    link.ariaCurrent = stage.key === key ? "step" : null;
  }
  const button = /** @type {HTMLAnchorElement} */ (document.querySelector("#front .go"));
  button.textContent = words;
  button.href = playgroundAt(address);
}

moveProgress(moved);
show();
planSessions(chapters);
enableSearch();
askFirst();
followPictures();
// Refresh the progress when the page is restored from the back/forward cache.
addEventListener("pageshow", ({ persisted }) => persisted && show());
