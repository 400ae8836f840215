// Looks at a story's other steps without showing them.

/** @import { Frame } from "../../../engine/types" */
/** @import { Call } from "../../../engine/worker-host.js" */
/** @import { Cursor } from "../cursor.js" */

/**
 * Returns the frames at some story lines, by way of `visit`.
 * @param {Cursor} cursor
 * @param {number[]} lines
 */
export async function previewLines(cursor, lines) {
  if (lines.length === 0) return [];

  const calls = lines.flatMap((line) => /** @satisfies {Call[]} */ ([["seekLine", [line]], ["frame"]]));
  const results = await visit(cursor, calls);
  return lines.map((_, n) => /** @type {Frame} */ (results[2 * n + 1]));
}

/**
 * Makes calls that move through a story, and puts the cursor back. Unless the story is at a pause, only call this
 * while a run is opening.
 * @param {Cursor} cursor
 * @param {Call[]} calls
 */
export async function visit(cursor, calls) {
  const { frame, run } = cursor;
  if (frame.pause) {
    // The way back is in the same batch, so that no other call finds the cursor elsewhere.
    const results = await run.all([...calls, ["seekLine", [frame.pause.line]]]);
    return results.slice(0, calls.length);
  }

  const results = await run.all(calls);
  await returnTo(cursor, frame);
  return results;
}

/**
 * Returns to a moment between two pauses. This takes several calls, during which the run has other frames.
 * @param {Cursor} cursor
 * @param {Frame} frame
 */
async function returnTo(cursor, frame) {
  const visited = { ...cursor.run.visited };
  await cursor.seekMoment(frame);
  // Seeking to a time stops at its first pause, which a link may already have passed.
  while (cursor.frame.pause && cursor.frame.pause.line < frame.line) await cursor.proceed();
  // The way back may overshoot, and the sequence diagram would then give the story away.
  await cursor.run.setVisited(visited);
}
