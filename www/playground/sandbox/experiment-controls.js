// Renders the ways to start an experiment, and the button that leads through one. It's beside the headline, unless the
// page moves it to its bottom bar.

import { css, html, nothing } from "../../ui/element.js";
import { menuItem } from "../../ui/menu-item.js";
import { performOffer } from "../../views/player/controls.js";
import { experimentAfter, experimentsOf } from "./experiments.js";

/** @import { Info } from "../../engine/types" */
/** @import { Experiment } from "./experiments.js" */
/** @import { Sandbox } from "./sandbox.js" */

export const experimentStyles = css`
  .sandbox .experiment {
    display: grid;
    float: right;
    justify-items: end;
    gap: 2px;
    max-width: 40%;
    margin: 2px 4px 0 8px;
    color: var(--dim);
    font-size: var(--s1);
    line-height: 1.15;
  }
  .sandbox .experiment button {
    min-width: 4.4em;
    min-height: 2.3em;
    padding: 2px 10px;
    border-radius: 10px;
    font-weight: 650;
  }
  .sandbox .experiment button:not(.first) {
    color: var(--ink);
  }
  .sandbox .experiment p {
    justify-self: center;
    margin: 0;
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
    /** @type {HTMLElement | null} */ (owner.renderRoot.querySelector(".experiment button"))?.focus({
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
 * Renders the button that continues the current experiment, and the number of its step.
 * @param {Sandbox} sandbox
 * @param {Info} info
 */
export function renderExperimentProgress(sandbox, info) {
  const { story, player } = sandbox.owner;
  // A link to a run that has left the experiment doesn't contain the rest of it.
  if (!sandbox.hasExperiment || !(story.onStory || player.frame?.storyWaits)) return nothing;

  const { label, press } = offerOf(sandbox, info);
  const step = `${Math.max(story.now, 0) + 1} of ${story.steps.length}`;
  return html`
    <div class="experiment" role="group" aria-label="Experiment">
      <button class=${story.onStory && story.pause ? "first" : ""} @click=${press}>${label}</button>
      <p>${story.onStory ? step : "Your own branch"}</p>
    </div>`;
}
