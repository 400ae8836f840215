// Repeats a protocol comparison with other seeds once its picture is on screen, and then shows its headline.

import { track } from "../../ui/pending.js";

/** @import { Player } from "./player.js" */

/** @type {WeakSet<import("./open-run.js").OpenRun>} */
const repeating = new WeakSet();

/**
 * True for a comparison of protocols whose headline is a difference, which may only be known after the repeats.
 * @param {Player["info"]} info
 */
export function hasLateHeadline(info) {
  return Boolean(info?.comparison?.difference && info.beside.length > 0 && info.story.length === 0);
}

/**
 * Plays the remaining repeats of the run on screen, unless that has already begun.
 * @param {Player} player
 */
export async function finishRepeats(player) {
  const { run } = player;
  if (repeating.has(run)) return;

  repeating.add(run);
  await track(repeatAndShow(player));
  repeating.delete(run); // after an error, it isn't tried again
}

/** @param {Player} player */
async function repeatAndShow(player) {
  const { run } = player;

  // Each call only plays one seed, so the user's presses needn't wait for all of them.
  let comparison = null;
  while (!comparison) comparison = await run.do("repeat");

  await player.move(async (cursor) => {
    const { info } = cursor;
    const isWhereItOpened = !info.openAt && run.at === info.comparison?.difference?.at;
    info.comparison = comparison;
    if (player.isTicking) return;

    // The difference that holds may not be the one at which the comparison opened.
    await (isWhereItOpened ? cursor.seekTime(comparison.difference?.at ?? run.at) : cursor.go());
  });
}
