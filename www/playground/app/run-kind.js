// Classifies a run, whether or not it's on screen yet.

import { openingScenario } from "../../content/scenarios.js";
import { stepsOf } from "../../views/player/story/story.js";
import { isExperiment } from "../sandbox/experiment-story.js";

/** @import { OpenRun } from "../../views/player/open-run.js" */

/** The first story's name in a link. Its first screen is the front page, which has no link. */
export const FIRST_STORY = "first-story";

/** @param {OpenRun} run */
export function isFirstStory({ source }) {
  return "text" in source && source.text === openingScenario();
}

/**
 * True if the run has steps for the story bar.
 * @param {OpenRun} run
 */
export function isStory({ info }) {
  return info !== null && stepsOf(info).length > 0 && !isExperiment(info);
}

/**
 * @param {OpenRun} run
 * @returns {import("./screens.js").Situation["run"]["kind"]}
 */
export function kindOf(run) {
  if (!run.info) return "none";
  if (run.isFixed) return run.info.comparison ? "comparison" : "recording";
  if (isFirstStory(run)) return "first";
  return isStory(run) ? "story" : "free";
}
