// Builds the image and transcript that the Share dialog offers for a side-by-side comparison.

import { comparisonStill } from "../../../views/pictures/comparison.js";
import { pictureFile } from "../../../views/pictures/markup.js";
import { spokenOf } from "../../../views/player/story/content.js";
import { COMPARISON_FORMS, comparisonTranscript } from "../../share/transcript/comparison.js";

/** @import { Frame, Info } from "../../../engine/types" */
/** @import { Page } from "../types" */

/**
 * @param {Pick<Page, "player" | "runMode">} page
 * @param {string} address a link to this moment
 * @param {string} whole a link to the start of the run
 */
export async function sharedComparison({ player, runMode }, address, whole) {
  const { at } = player;
  const frame = /** @type {Frame} */ (player.frame);
  const info = /** @type {Info} */ (player.info);
  const { comparison, sides = [], windows = [] } = info;
  const { title = "", story, sides: named = [] } = comparison ?? {};

  const said = spokenOf(runMode.content);
  const draw = async () => pictureFile(comparisonStill({ frame, info }, said));
  const written = named.map(({ name }, n) => {
    return { name, info: sides[n], window: windows[n], broken: frame.sides?.[n].checks.broken ?? [] };
  });

  return {
    picture: () => draw().catch(() => ""), // the dialog says that it can't be drawn
    write: async (/** @type {string} */ form) =>
      comparisonTranscript(written, form, { title, said, captions: story?.steps ?? [], at, address, whole }),
    forms: COMPARISON_FORMS,
  };
}
