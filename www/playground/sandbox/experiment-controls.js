// Renders the ways to start an experiment, and the buttons that lead through one.

import { css, html, nothing } from "../../ui/element.js";
import { icon } from "../../ui/icons.js";
import { menuItem } from "../../ui/menu-item.js";
import { performOffer } from "../../views/player/controls.js";
import { experimentAfter, experimentsOf } from "./experiments.js";

/** @import { Info } from "../../engine/types" */
/** @import { Experiment } from "./experiments.js" */
/** @import { Sandbox } from "./sandbox.js" */

export const experimentStyles = css`
  .sandbox .experiment {
    float: right;
    margin: 2px 4px 0 8px;
    color: var(--dim);
    font-size: var(--s1);
    line-height: 1.15;
  }
`;

/**
 * Opens an experiment, which waits at its question.
 * @param {Sandbox} sandbox
 * @param {Experiment} experiment
 */
function start(sandbox, { text }) {
  const { owner } = sandbox;
  const focusNext = async () => {
    await owner.updateComplete;
    /** @type {HTMLElement | null} */ (owner.renderRoot.querySelector(".playback .go"))?.focus({
      preventScroll: true,
    });
  };
  sandbox.start(Promise.resolve({ text }), focusNext);
}

/**
 * Returns a menu item for each of the protocol's experiments.
 * @param {Sandbox} sandbox
 * @param {Info} info
 */
export function experimentItems(sandbox, { protocol }) {
  return experimentsOf(protocol.key).map((one) => menuItem(one.name, () => start(sandbox, one)));
}

/**
 * Returns what the experiment's button does now. It's always the same element, so that it keeps the focus.
 * @param {Sandbox} sandbox
 * @param {Info} info
 * @returns {{ label: string, press: (event: Event) => unknown }}
 */
function offerOf(sandbox, info) {
  const { owner } = sandbox;
  const { player, story } = owner;

  const go = (/** @type {string} */ kind) => () => owner.reportErrors(performOffer(player, kind));
  if (!story.onStory) return { label: "Back to the experiment", press: go("return") };
  if (!story.isOver) return { label: "Next", press: go(story.pause ? "proceed" : "skip") };
  const next = experimentAfter(info);
  if (next) return { label: `Next: ${next.name}`, press: () => start(sandbox, next) };
  return {
    label: "More experiments",
    press: (event) => owner.openMenu("Classic experiments", experimentItems(sandbox, info), event),
  };
}

/**
 * A link to a run that has left the experiment doesn't contain the rest of it.
 * @param {Sandbox} sandbox
 */
function canContinue({ hasExperiment, owner: { story, player } }) {
  return hasExperiment && (story.onStory || player.frame?.storyWaits);
}

/**
 * Returns the playback buttons that move through the current experiment, or null if there is none.
 * @param {Sandbox} sandbox
 * @param {Info} info
 */
export function experimentButtons(sandbox, info) {
  if (!canContinue(sandbox)) return null;

  const { owner } = sandbox;
  const { story } = owner;
  const { label, press } = offerOf(sandbox, info);
  const main = html`<button class="go ${story.onStory && story.pause ? "first" : ""}"
    @click=${press}>${label}${icon("forward")}</button>`;
  const back = () => owner.reportErrors(story.onStory ? owner.presenter.goBack() : sandbox.move("stepBack"));
  return { main, back: { press: back } };
}

/**
 * Renders the number of the experiment's step.
 * @param {Sandbox} sandbox
 */
export function renderExperimentProgress(sandbox) {
  if (!canContinue(sandbox)) return nothing;

  const { onStory, now, steps } = sandbox.owner.story;
  return html`<p class="experiment">${onStory ? `${Math.max(now, 0) + 1} of ${steps.length}` : "Your own branch"}</p>`;
}
