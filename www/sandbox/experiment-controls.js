// Renders the ways to start an experiment, and the row below the headline that leads through one.

import { goOn } from "../player/controls.js";
import { css, html, nothing } from "../ui/element.js";
import { menuItem } from "../ui/menu-item.js";
import { experimentName } from "./experiment-story.js";
import { experimentAfter, experimentsOf } from "./experiments.js";

/** @import { Info } from "../engine/types" */
/** @import { Experiment } from "./experiments.js" */
/** @import { Sandbox } from "./sandbox.js" */

export const experimentStyles = css`
  .sandbox .experiments {
    flex: none;
    position: sticky;
    bottom: 0;
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
    padding: 4px 0 2px;
    background: var(--ground);
    font-size: var(--s1);
  }
  .sandbox .experiments p {
    align-self: center;
    padding-right: 4px;
    color: var(--dim);
  }
  .sandbox .experiments button {
    min-height: 28px;
    padding: 0 8px;
    border-radius: 10px;
  }
  .sandbox .experiment {
    display: flex;
    align-items: center;
    gap: 12px;
    color: var(--dim);
    font-size: var(--s1);
    white-space: nowrap;
  }
  .sandbox .experiment p {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .sandbox .experiment button {
    min-height: 32px;
    padding: 0 16px;
    border-radius: 10px;
    font-weight: 650;
  }
`;

/**
 * Opens an experiment, which waits at its question.
 * @param {Sandbox} sandbox
 * @param {Experiment} experiment
 */
function start(sandbox, { text }) {
  const { owner, host } = sandbox;
  owner.notify("");
  sandbox.expand(false);
  const focusNext = async () => {
    await owner.updateComplete;
    /** @type {HTMLElement | null} */ (owner.renderRoot.querySelector(".experiment button"))?.focus({
      preventScroll: true,
    });
  };
  owner.reportErrors(host.start(text).then(focusNext));
}

/**
 * Opens the menu of the protocol's experiments.
 * @param {Sandbox} sandbox
 * @param {Info} info
 * @param {Event} event
 */
function offerExperiments(sandbox, { protocol }, event) {
  const items = experimentsOf(protocol.key).map((one) => menuItem(one.name, () => start(sandbox, one)));
  sandbox.owner.openMenu("Classic experiments", items, event);
}

/**
 * Renders the link to the menu, which is always on screen.
 * @param {Sandbox} sandbox
 * @param {Info} info
 */
export function renderExperimentsLink(sandbox, info) {
  if (!sandbox.isBuiltIn) return nothing;
  return html`<button class="plain" aria-haspopup="menu" @click=${(/** @type {Event} */ event) => offerExperiments(sandbox, info, event)}>Experiments</button>`;
}

/**
 * Renders a button for each experiment while the feed is still short, which is until the first action.
 * @param {Sandbox} sandbox
 * @param {Info} info
 */
export function renderExperimentButtons(sandbox, { protocol }) {
  const { player, story } = sandbox.owner;
  if (!sandbox.isBuiltIn || player.window?.actions.length !== 0 || story.steps.length > 0) return nothing;
  return html`
    <div slot="events" class="experiments" role="group" aria-labelledby="experiments">
      <p id="experiments">Try an experiment:</p>
      ${experimentsOf(protocol.key).map((one) => html`<button @click=${() => start(sandbox, one)}>${one.name}</button>`)}
    </div>`;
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
  const go = (/** @type {string} */ kind) => () => owner.reportErrors(goOn(player, kind));
  if (!story.onStory) return { label: "Back to the experiment", press: go("return") };
  if (!story.isOver)
    return story.pause ? { label: "Next", press: go("proceed") } : { label: "Skip", press: go("skip") };
  const next = experimentAfter(info);
  if (next) return { label: `Next: ${next.name}`, press: () => start(sandbox, next) };
  return { label: "More experiments", press: (event) => offerExperiments(sandbox, info, event) };
}

/**
 * Renders the name and progress of the current experiment, and the button that continues it.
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
      <p>${story.onStory ? `${step} · ${experimentName(info.title)}` : "You're on your own branch."}</p>
      <button class=${story.onStory && story.pause ? "first" : ""} @click=${press}>${label}</button>
    </div>`;
}
