// The course page's script, which shows the user's progress and where to continue. The cards and chapters are
// already in the HTML.

import { chapters, essentials, moved } from "virtual:course";
import { courseProgress, moveProgress } from "../../content/progress.js";
import { playgroundUrl } from "../../ui/urls.js";
import { reloadPicturesWhenBuilt } from "./card-pictures.js";
import { hideAnswersUntilGuessed } from "./claims.js";
import { planLectures } from "./lecture.js";
import { markLessons } from "./marks.js";
import { nextStep } from "./next-lesson.js";
import { enableSearch } from "./search-field.js";

const lessons = chapters.flatMap(({ key, lessons }) =>
  lessons.map((lesson) => ({ ...lesson, isPuzzle: key === "puzzles" })),
);

function show() {
  const progress = courseProgress();
  const { words, address, key } = nextStep(essentials, lessons, progress);
  markLessons(progress, key);

  const button = /** @type {HTMLAnchorElement} */ (document.querySelector("#front .go"));
  button.textContent = words;
  button.href = playgroundUrl(address);
}

moveProgress(moved);
show();
planLectures(chapters);
enableSearch();
hideAnswersUntilGuessed();
reloadPicturesWhenBuilt();
// Refresh the progress when the page is restored from the back/forward cache.
addEventListener("pageshow", ({ persisted }) => persisted && show());
