// Keeps what an author has entered in the Share dialog, and warns before a replay drops their captions. The edits are
// stored in the run's entry in the browser's history, so they come back with it after a reload or Back.

import { isBuiltIn } from "../../content/scenarios.js";
import { html } from "../../ui/element.js";
import { track } from "../../ui/pending.js";
import { isExperiment } from "../sandbox/experiment-story.js";

/** @import { Info } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { Page } from "../modes/types" */
/** @import { Edits } from "../share/sharing.js" */

/** The calls that replay the whole run. A replay keeps the actions, but not the captions. */
const REPLAYS = ["switchRule", "setOption"];

/**
 * The edits that were saved last, and their run. An embedding page may block the History API.
 * @type {{ info: Info | null, edits: Edits }}
 */
export const latest = { info: null, edits: {} };

/**
 * Returns the current run's edits.
 * @param {Pick<Page, "player">} page
 * @returns {Edits}
 */
export const editsOf = ({ player }) =>
  latest.info === player.info ? latest.edits : (history.state?.edits ?? {});

/**
 * @param {Pick<Page, "player" | "address">} page
 * @param {Edits} edits
 */
export function saveEdits({ player: { info }, address }, edits) {
  Object.assign(latest, { info, edits });
  address.note({ edits });
}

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
  const { draft } = editsOf({ player });
  if (!draft) return false;

  const { settingsOf } = await track(import("../share/story/script.js"));
  return settingsOf(draft.run) === settingsOf(await engine.do("text"));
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
