// Looks at a story's other steps without showing them.

import { bookmarkOf, seekCall } from "../../../engine/bookmark.js";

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
 * Makes calls that move through a story, and puts the cursor back.
 * @param {{ frame: Frame, run: Pick<Cursor["run"], "all"> }} cursor
 * @param {Call[]} calls
 */
export async function visit({ frame, run }, calls) {
  // The way back is in the same batch, so that no other call finds the cursor elsewhere. The run takes its last frame
  // for the moment to restore after a crash.
  const results = await run.all([...calls, seekCall(bookmarkOf(frame)), ["frame"]]);
  return results.slice(0, calls.length);
}
