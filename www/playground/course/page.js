// The course page's script, which shows the user's progress and where to continue. The cards and chapters are
// already in the HTML.

import { chapters, essentials, moved } from "virtual:course";
import { courseProgress, moveProgress } from "../../content/progress.js";
import { playgroundUrl } from "../../ui/urls.js";
import { reloadPicturesWhenBuilt } from "./card-pictures.js";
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

/**
 * Hides each “True or false?” answer until the user has guessed. Without JavaScript, they are all visible.
 */
function hideAnswersUntilGuessed() {
  for (const claim of document.querySelectorAll("#often-said li")) {
    const answer = /** @type {HTMLElement} */ (claim.querySelector("p"));
    // A claim that is only partly true is false as it stands.
    const isTrue = claim.getAttribute("data-verdict") === "right";

    const guesses = [true, false].map((guess) => {
      const button = Object.assign(document.createElement("button"), {
        textContent: guess ? "True" : "False",
      });
      button.addEventListener("click", () => {
        const isRight = guess === isTrue;
        answer.querySelector("span")?.prepend(isRight ? "You're right. " : "");
        answer.hidden = false;
        for (const one of guesses) one.remove();
        answer.querySelector("a")?.focus();
      });
      return button;
    });

    answer.hidden = true;
    answer.before(...guesses);
  }
}

moveProgress(moved);
show();
planLectures(chapters);
enableSearch();
hideAnswersUntilGuessed();
reloadPicturesWhenBuilt();
// Refresh the progress when the page is restored from the back/forward cache.
addEventListener("pageshow", ({ persisted }) => persisted && show());
