// A history entry restores its screen. This module gathers what the page's parts declare as their `memory`, and hands it
// back when the entry opens again. Modes and the sandbox read their own keys.

import { restoreRun, saveRun } from "../../views/player/saved-run.js";
import { isFirstStory } from "./run-kind.js";

/** @import { App } from "./app.js" */

/**
 * Updates the memory of the run on screen, and returns what its history entry should hold.
 * @param {App} app
 * @returns {Promise<import("./address.js").Description>}
 */
export async function describeScreen({ page, activity }) {
  const { run, player, story, presenter, lesson, modes, sandbox, router } = page;
  const { memory } = run;
  Object.assign(memory, { story: story.memory, presenter: presenter.memory });
  Object.assign(memory, lesson.memory, sandbox.memory, modes.memory);

  // A run that has only played by itself starts again after a reload.
  const isUsers = activity.acted || lesson.key || modes.activity || router.entry === "new";
  const [saved, link] = await Promise.all([
    saveRun(player).catch((error) => {
      page.fail("", error);
      return memory.run;
    }),
    isUsers ? lesson.linkHere() : null,
  ]);

  memory.run = saved;
  const isInSandbox = page.screen().name === "sandbox";
  if (isInSandbox && link && lesson.shortLink === null) sandbox.keepAsLast(sandbox.lastRun, run, link);
  if (!isInSandbox && isFirstStory(run)) sandbox.keepAsLast(sandbox.lastFirstRun, run, link ?? "");
  return { link, memory: isUsers ? memory : { ...memory, run: undefined } };
}

/**
 * Puts a run that is arriving back as the user left it.
 * @param {App} app
 * @param {import("../../views/player/cursor.js").Cursor} cursor
 * @param {import("../../views/player/saved-run.js").SavedRun} saved
 */
export async function restoreScreen({ page, activity }, cursor, saved) {
  const { story, presenter, lesson } = page;
  const { memory } = cursor.run;
  activity.record();

  await restoreRun(cursor, saved);
  if (memory.story) story.restore(memory.story, cursor.frame);
  Object.assign(presenter, memory.presenter);
  lesson.jumpedTo = memory.jumpedTo ?? "";

  presenter.resume(saved.state);
}
