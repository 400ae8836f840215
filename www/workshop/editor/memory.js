// What a history entry remembers about Write your own. A link can come from anyone, but only this page writes the
// memory, so a program or a result that is found there is the user's own.

import { recallDraft } from "./drafts.js";

/** @import { Mistake } from "../program/types" */
/** @import { WritePage } from "./page.js" */
/** @import { Opening } from "./routes.js" */
/** @import { Pass } from "./workbench.js" */

/**
 * What the attacks on a program have found. A failure is reviewed again when it opens, so only its run is kept: `link`
 * is that run if the user has changed it, and empty if it's the one on screen. The failure is left out while the run
 * is still waiting to be reviewed.
 * @typedef {object} Result
 * @property {Pass | null} passed
 * @property {Mistake[] | null} reported
 * @property {{ link: string, isReplayed: boolean } | null} [failure]
 */

/**
 * What the user is looking at, and how much of the run they have seen.
 * @typedef {{ pane: WritePage["pane"], tab: string, visited: { time: number, steps: number } | null }} View
 */

/**
 * @param {Pick<WritePage, "workbench" | "view">} page
 * @param {string} run the link of the run on screen
 */
export function memoryOf({ workbench: { draft, claim, result }, view }, run) {
  return { draft, run, claim, result, view };
}

/**
 * Returns the screen that a memory describes, or null if its program can't be read.
 * @param {ReturnType<typeof memoryOf>} memory
 * @returns {Opening | null}
 */
export function recall({ draft: remembered, run, claim, result, view }) {
  const draft = recallDraft(remembered);
  if (!draft) return null;

  const start = run ? { link: run } : null;
  if (draft.source === remembered?.source) return { draft, start, claim, result, view };

  // The draft has been edited since. As after any edit, the run is replayed and a pass no longer applies.
  const failure = result.failure?.link === "" ? { link: "", isReplayed: true } : null;
  return {
    draft,
    start,
    result: { passed: null, reported: null, failure },
    view: { ...view, visited: null },
  };
}
