// Warns before a replay drops an author's captions.

import { isBuiltIn } from "../../content/scenarios.js";
import { html } from "../../ui/element.js";
import { track } from "../../ui/pending.js";
import { isExperiment } from "../sandbox/experiment-story.js";

/** @import { Info } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { Page } from "../modes/types" */

/**
 * The calls that replay the whole run. A replay keeps the actions, but not the captions.
 * @type {Call[0][]}
 */
const REPLAYS = ["switchRule", "setOption"];

/** @param {Pick<Info, "story">} info */
const captionsOf = ({ story }) => story.filter(({ kind }) => kind === "caption").map(({ text }) => text);

/** @param {Call[]} calls */
export const isReplay = (calls) => calls.some(([method]) => REPLAYS.includes(method));

/**
 * True if the run was opened with somebody's own captions, and the current branch still has some of them.
 * @param {Pick<Page, "run">} page
 */
export async function hasAuthoredCaptions({ run }) {
  const { info } = run;
  const opened = info && !isBuiltIn(info.title) && !isExperiment(info) ? captionsOf(info) : [];
  if (opened.length === 0) return false;

  // A replay that ends in a violation gets a caption from the engine, which doesn't count.
  return captionsOf(await run.do("info")).some((caption) => opened.includes(caption));
}

/**
 * Resolves to true if a replay may go ahead. If it would discard captions, the user decides.
 * @param {Page} page
 * @returns {Promise<boolean>}
 */
export async function mayReplay(page) {
  if (!(await hasAuthoredCaptions(page))) return true;

  const { ReplayWarning } = await track(import("./replay-warning.js"));
  return new Promise((resolve) => page.show(html`${new ReplayWarning(resolve)}`));
}
