// The Play page's script, which marks the puzzles that the user has solved.

import { moved } from "virtual:course";
import { courseProgress, moveProgress } from "../../content/progress.js";
import { markLessons } from "./marks.js";

moveProgress(moved);
markLessons(courseProgress());
// Refresh the progress when the page is restored from the back/forward cache.
addEventListener("pageshow", ({ persisted }) => persisted && markLessons(courseProgress()));
