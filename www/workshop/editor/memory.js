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
 * Returns the screen that a memory describes, or null if it can't be read.
 * @param {import("../../playground/app/address.js").Memory} memory
 * @returns {Opening | null}
 */
export function recall(memory) {
  const { run, claim, result, view } = memory;
  const isValid = typeof run === "string" && isPass(claim) && isResult(result) && isView(view);
  const draft = isValid && recallDraft(memory.draft);
  if (!draft) return null;

  const start = run ? { link: run } : null;
  if (draft.source === memory.draft.source) return { draft, start, claim, result, view };

  // The draft has been edited since. As after any edit, the run is replayed and a pass no longer applies.
  const failure = result.failure?.link === "" ? { link: "", isReplayed: true } : null;
  return {
    draft,
    start,
    result: { passed: null, reported: null, failure },
    view: { ...view, visited: null },
  };
}

/** @param {any} pass may be null */
function isPass(pass) {
  return pass === null || [pass?.seed, pass?.schedules].every(Number.isInteger);
}

/** @param {any} result */
function isResult(result) {
  const { passed, reported, failure } = result ?? {};
  const hasWarnings = Array.isArray(reported) && reported.every((one) => typeof one?.message === "string");
  const hasFailure = typeof failure?.link === "string";
  return isPass(passed) && (reported === null || hasWarnings) && (!failure || hasFailure);
}

/** @param {any} view */
function isView(view) {
  const { pane, tab, visited } = view ?? {};
  const hasVisited = [visited?.time, visited?.steps].every((amount) => amount >= 0);
  return ["code", "cluster"].includes(pane) && typeof tab === "string" && (visited === null || hasVisited);
}
