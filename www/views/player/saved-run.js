// Saves a run as the user has it, and restores it. A link holds one branch and one moment; this also has the other
// branches, and how far the user has been. It is restored on top of the scenario that the run was opened from, so the
// run keeps its story and its name.

import { bookmarkOf } from "../../engine/bookmark.js";

/** @import { Bookmark } from "../../engine/bookmark.js" */
/** @import { Source } from "../../engine/remote-run.js" */
/** @import { Cursor } from "./cursor.js" */
/** @import { OpenRun } from "./open-run.js" */
/** @import { Player } from "./player.js" */

/**
 * A read-only run has no `branches`, so it is restored from `moment`.
 * @typedef {Pick<OpenRun, "visited" | "storyPausedAt" | "scale" | "seenAs" | "isWhatIf"> & {
 *   source: Source, branches?: string, moment: Bookmark,
 *   losses: [string, import("./losses.js").Loss][], state: Player["state"] }} SavedRun
 */

/**
 * Returns the run on screen as JSON, or undefined if there is none or it was read from files.
 * @param {Player} player
 * @returns {Promise<SavedRun | undefined>}
 */
export async function saveRun({ run, state }) {
  const { source, frame, visited, storyPausedAt, scale, seenAs, isWhatIf, losses } = run;
  if (!frame || "files" in source) return undefined;

  return {
    source,
    moment: bookmarkOf(frame),
    visited: { ...visited },
    storyPausedAt,
    scale,
    seenAs,
    isWhatIf,
    losses: [...losses.known],
    state,
    branches: run.isFixed ? undefined : await run.askOnce("branches", () => run.do("saveBranches")),
  };
}

/**
 * True if a run has been opened from the scenario that the saved one was. A lesson may have been rewritten since.
 * @param {OpenRun} run
 * @param {SavedRun} saved
 */
export function canRestore({ source }, saved) {
  const textOf = (/** @type {Source} */ one) => ("text" in one ? one.text : null);
  return textOf(saved.source) === textOf(source);
}

/**
 * @param {Cursor} cursor in a run that hasn't been drawn yet
 * @param {SavedRun} saved
 */
export async function restoreRun(cursor, saved) {
  const { run } = cursor;
  const { branches, moment, visited, storyPausedAt, scale, seenAs, isWhatIf, losses } = saved;
  if (branches !== undefined) await cursor.replace(["restoreBranches", [branches]]);
  else await cursor.seekBookmark(moment);

  Object.assign(run, { visited: { ...visited }, storyPausedAt, scale, seenAs, isWhatIf });
  run.losses.forget();
  run.losses.known = new Map(losses);
  await cursor.go();
}
