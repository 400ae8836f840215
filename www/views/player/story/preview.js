// Looks at a story's other steps without showing them.

import { linesAfter } from "../time/story-pace.js";

/** @import { Frame } from "../../../engine/types" */
/** @import { Call } from "../../../engine/worker-host.js" */
/** @import { Player } from "../player.js" */

/**
 * Returns the frames at some story lines, and puts the cursor back. Unless the story is at a pause, only call this
 * while a run is opening.
 * @param {Player} player
 * @param {number[]} lines
 */
export async function previewLines(player, lines) {
  const { frame, engine } = player;
  if (!frame || lines.length === 0) return [];

  const visits = lines.flatMap((line) => /** @type {Call[]} */ ([["seekLine", [line]], ["frame"]]));
  if (frame.pause) visits.push(["seekLine", [frame.pause.line]]);
  const results = await engine.all(visits);

  if (!frame.pause) {
    const visited = { ...player.visited };
    await player.seekMoment(frame);
    // Seeking to a time stops at its first pause, which a link may already have passed.
    while (player.frame?.pause && player.frame.pause.line < frame.line) await player.seek(["proceed"]);
    // The way back may overshoot, and the message diagram would then give the story away.
    await player.restoreVisited(visited);
  }
  return lines.map((_, n) => /** @type {Frame} */ (results[2 * n + 1]));
}

/**
 * Finds the steps between the story's current pause and the next, so that playback can be paced to reach them.
 * @param {Player} player
 */
export async function scoutAhead(player) {
  const { frame, info, storyPace } = player;
  if (!frame?.pause || !frame.onStory || !info) return;

  const lines = linesAfter(info.story, frame.pause.line).filter((line) => !storyPace.marks.has(line));
  storyPace.learn(lines, await previewLines(player, lines));
}

/**
 * Finds all the pauses of a story that is opening.
 * @param {Player} player
 */
export async function scoutPauses(player) {
  const { frame, info, storyPace } = player;
  if (!frame?.onStory || !info) return;

  const lines = info.story.filter(({ kind }) => kind !== "caption").map(({ line }) => line);
  storyPace.learn(lines, await previewLines(player, lines));
}
