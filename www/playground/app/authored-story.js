// Keeps track of the captions that an author has written for the current run, so that they are never dropped
// without a warning.

import { isBuiltIn } from "../../content/scenarios.js";
import { html } from "../../ui/element.js";
import { track } from "../../ui/pending.js";
import { isExperiment } from "../sandbox/experiment-story.js";

/** @import { Info } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { Page } from "../modes/types" */
/** @import { Draft } from "../share/story/draft.js" */

/** The calls that replay the whole run. A replay keeps the actions, but not the captions. */
const REPLAYS = ["switchRule", "setOption"];

/**
 * The story that Share drafted last, with the run and the scenario that it came from. Edits therefore survive
 * closing the dialog.
 * @type {{ last: { draft: Draft, info: Info, text: string } | null }}
 */
export const drafts = { last: null };

/** @param {Pick<Info, "story">} info */
const captionsOf = ({ story }) => story.filter(({ kind }) => kind === "caption").map(({ text }) => text);

/** @param {Call[]} calls */
export const isReplay = (calls) => calls.some(([method]) => REPLAYS.includes(method));

/**
 * True if the run was opened with somebody's own captions, and the current branch still has some of them.
 * @param {Pick<Page, "player" | "engine">} page
 */
export async function hasAuthoredCaptions({ player: { info }, engine }) {
  const opened = info && !isBuiltIn(info.title) && !isExperiment(info) ? captionsOf(info) : [];
  if (opened.length === 0) return false;

  // A replay that ends in a violation gets a caption from the engine, which doesn't count.
  return captionsOf(await engine.do("info")).some((caption) => opened.includes(caption));
}

/**
 * True if the author has edited a draft of the current run in the Share dialog.
 * @param {Pick<Page, "player" | "engine">} page
 */
async function hasEditedDraft({ player, engine }) {
  const { last } = drafts;
  if (!last?.draft.isEdited || last.info !== player.info) return false;
  return last.draft.hasSettingsOf(await engine.do("text"));
}

/**
 * Resolves to true if a replay may go ahead. If it would discard captions, the user decides.
 * @param {Page} page
 * @returns {Promise<boolean>}
 */
export async function mayReplay(page) {
  if (!(await hasAuthoredCaptions(page)) && !(await hasEditedDraft(page))) return true;

  const { ReplayWarning } = await track(import("./replay-warning.js"));
  return new Promise((resolve) => page.show(html`${new ReplayWarning(resolve)}`));
}
