// The fork: each step of a restored ending is shown with the earlier step that it contrasts with. That step's frame
// comes from the story's survey, so only one run is ever playing.

import { html } from "../../../ui/element.js";
import { capitalise } from "../../../ui/format.js";
import { templateWithNames } from "../../../ui/names.js";
import { withChips } from "../../../views/player/chips.js";
import { commandStates, plainText } from "../../../views/player/commands.js";
import { captionParts } from "../../../views/player/story/caption-parts.js";
import { isBeforeFailure, isRestored, struckState } from "../../../views/player/story/struck.js";
import { explainViolation } from "../../../views/player/violation.js";

/** @import { Frame } from "../../../engine/types" */
/** @import { Page } from "../types" */

/**
 * @typedef {object} Fork
 * @property {number} step the index of the earlier step
 * @property {Frame} frame that step's frame, with any violation marked
 * @property {string} caption
 * @property {string} label such as “Without the rule”
 * @property {string} liveLabel the same for the ending
 * @property {boolean} isAboutEntry true at the first pair if both sides look at an entry, so the logs dim the others
 */

/**
 * Returns the fork at the moment on screen, or null outside a restored ending.
 * @param {Pick<Page, "player" | "story" | "lessonPicture" | "screen">} page
 * @returns {Fork | null}
 */
export function forkOf({ player: { info, frame: live }, story, lessonPicture: { survey }, screen }) {
  if (!info?.struck || !live || !isRestored(info, live) || story.isContinued || screen().hasDiagram)
    return null;

  const { pairs } = info.struck;
  const pair = pairs.findLast(([, ending]) => ending < live.line) ?? pairs.at(0);
  const step = story.steps.findIndex(({ line }) => line === pair?.[0]);
  const frame = survey?.steps[step]?.frame;
  // A link to the user's own branch has no survey of the story.
  if (!frame?.onStory) return null;

  const marked = explainViolation({ frame })?.picture ?? frame;
  const [label, liveLabel] = [frame, live].map((one) => capitalise(struckState(info, one)?.label ?? ""));
  return {
    step,
    frame: marked.isHarmed && isBeforeFailure(info, frame) ? { ...marked, isHarmed: false } : marked,
    caption: frame.said.find(({ line }) => line === pair?.[0])?.text ?? story.steps[step].text,
    label,
    liveLabel,
    isAboutEntry:
      pair === pairs[0] && [frame, live].every(({ looks }) => looks.some(({ kind }) => kind === "entry")),
  };
}

/**
 * Renders the earlier step's caption and picture.
 * @param {Pick<Page, "player" | "lessonPicture">} page
 * @param {Fork} fork
 */
export function renderEarlier({ player, lessonPicture }, fork) {
  const { step, frame, caption, label } = fork;
  const { title, below } = captionParts({ text: caption, headline: "", tone: "" });
  const marked = (/** @type {string} */ text) =>
    templateWithNames(withChips(text, commandStates(frame)), player.info);

  return html`
    <section class="earlier-caption" aria-label=${label}>
      <p class="lead"><strong>${label}</strong> · From step ${step + 1}</p>
      <p dir="auto"><b>${marked(plainText(title))}</b> ${marked(below)}</p>
    </section>
    <div class="earlier-picture" inert ?data-failure=${frame.isHarmed}>${lessonPicture.render(null, fork)}</div>`;
}
