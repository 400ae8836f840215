// Looks at a story's other steps without showing them.

/** @import { Frame } from "../../../engine/types" */
/** @import { Call } from "../../../engine/worker-host.js" */
/** @import { Player } from "../player.js" */

/**
 * Returns the frames at some story lines, by way of `visit`.
 * @param {Player} player
 * @param {number[]} lines
 */
export async function previewLines(player, lines) {
  if (!player.frame || lines.length === 0) return [];

  const calls = lines.flatMap((line) => /** @type {Call[]} */ ([["seekLine", [line]], ["frame"]]));
  const results = await visit(player, calls);
  return lines.map((_, n) => /** @type {Frame} */ (results[2 * n + 1]));
}

/**
 * Makes calls that move through a story, and puts the cursor back. Unless the story is at a pause, only call this
 * while a run is opening.
 * @param {Player} player
 * @param {Call[]} calls
 */
export async function visit(player, calls) {
  const { frame, engine } = player;
  if (frame?.pause) {
    // The way back is in the same batch, so that no other call finds the cursor elsewhere.
    const results = await engine.all([...calls, ["seekLine", [frame.pause.line]]]);
    return results.slice(0, calls.length);
  }

  const results = await engine.all(calls);
  if (frame) await returnTo(player, frame);
  return results;
}

/**
 * Returns to a moment between two pauses. This takes several calls, during which the player has other frames.
 * @param {Player} player
 * @param {Frame} frame
 */
async function returnTo(player, frame) {
  const visited = { ...player.visited };
  await player.seekMoment(frame);
  // Seeking to a time stops at its first pause, which a link may already have passed.
  while (player.frame?.pause && player.frame.pause.line < frame.line) await player.proceed();
  // The way back may overshoot, and the sequence diagram would then give the story away.
  await player.restoreVisited(visited);
}
