// Looks at a story's other steps without showing them.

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
    while (player.frame?.pause && player.frame.pause.line < frame.line) await player.proceed();
    // The way back may overshoot, and the message diagram would then give the story away.
    await player.restoreVisited(visited);
  }
  return lines.map((_, n) => /** @type {Frame} */ (results[2 * n + 1]));
}
