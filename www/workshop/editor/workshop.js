// The workshop's parts of the page: the stage bar, and each stage's goal, explanation, starter code and
// solution.

import { html, nothing } from "../../ui/element.js";
import { capitalise, groupDigits } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { withStarter } from "../program/starter.js";
import { WORKSHOP } from "../program/workshop.js";
import { isSolution, passedStages, readDraft } from "./drafts.js";
import { prose } from "./prose.js";
import { ownWorkshopDraft, solutionDraft, workshopDraft } from "./routes.js";

/** @import { StageKey } from "../program/types" */
/** @import { Draft } from "./drafts.js" */
/** @import { WritePage } from "./page.js" */

/** @typedef {(typeof WORKSHOP)[number]} WorkshopStep */

/**
 * Returns the workshop stage that a draft is at, or one that many stages later.
 * @param {Draft} draft
 * @returns {WorkshopStep | undefined}
 */
export function workshopStep({ isWorkshop, stage }, offset = 0) {
  const index = isWorkshop ? WORKSHOP.findIndex((step) => step.stage === stage) : -1;
  return index < 0 ? undefined : WORKSHOP[index + offset];
}

/**
 * @param {WritePage} page
 * @param {Draft} draft
 */
export function renderStageBar(page, draft) {
  const passed = passedStages();
  const markOf = (/** @type {StageKey} */ stage, /** @type {number} */ index) => {
    if (page.workbench.background.has(stage)) {
      return html`<span title="Still searching">…<span class="sr">Still searching:</span></span>`;
    }
    return passed.includes(stage) ? html`${icon("tick")}<span class="sr">Passed:</span>` : index + 1;
  };
  const button = (/** @type {WorkshopStep} */ { stage, title }, /** @type {number} */ index) => html`
    <button title=${title} aria-current=${stage === draft.stage ? "step" : nothing}
      @click=${() => page.workbench.setStage(stage)}>
      ${markOf(stage, index)} <span class="sr">${capitalise(stage)}</span>
    </button>`;

  return html`
    <div class="stages">
      <nav aria-label="Workshop stages">${WORKSHOP.map(button)}</nav>
      ${renderSolutionButton(page, draft)}
    </div>`;
}

/**
 * Renders the progress of the attacks that have carried on since the user left their stages.
 * @param {WritePage} page
 */
export function renderBackgroundAttacks({ workbench }) {
  return [...workbench.background].map(([stage, { progress }]) => {
    const number = WORKSHOP.findIndex((step) => step.stage === stage) + 1;
    const { schedules = 0, of = 1 } = progress ?? {};

    return html`
      <div class="background">
        <span>Stage ${number}: ${groupDigits(schedules)} of ${groupDigits(of)} tried</span>
        <button class="plain" aria-label="Cancel the attack on stage ${number}"
          @click=${() => workbench.cancelBackground(stage)}>Cancel</button>
        <progress aria-label="Attack on stage ${number}" max=${of} value=${schedules}></progress>
      </div>`;
  });
}

/**
 * Renders the news that an earlier stage has failed after all, if it has.
 * @param {WritePage} page
 */
export function renderSetback({ workbench }) {
  const number = WORKSHOP.findIndex(({ stage }) => stage === workbench.setback?.stage) + 1;
  if (number === 0) return nothing;

  return html`
    <div class="notice" role="alert">
      <p>
        The search went on, and your code from stage ${number} didn't pass after all.
        <button class="plain" @click=${() => workbench.revisitSetback()}>Attack stage ${number} again</button>
      </p>
    </div>`;
}

/**
 * A solution opens as a program of its own, so the user's file stays as it is.
 * @param {WritePage} page
 * @param {Draft} draft
 */
function renderSolutionButton(page, draft) {
  const { id, stage, solution } = draft;
  const open = () => page.switchTo({ draft: solutionDraft(stage, id) });
  const goBack = () => {
    const own = readDraft(solution?.returnsTo ?? "") ?? ownWorkshopDraft() ?? workshopDraft(stage);
    page.switchTo({ draft: { ...own, stage } });
  };

  const back = html`<button class="plain" @click=${goBack}>Back to my code</button>`;
  if (isSolution(draft)) return back;

  // The user has carried on from a solution, but may still want the file that they left.
  return html`
    ${readDraft(solution?.returnsTo ?? "") ? back : nothing}
    <button class="plain" title="Your own code stays saved" @click=${open}>Solution</button>`;
}

/**
 * @param {WritePage} page
 * @param {Draft} draft
 * @param {WorkshopStep} step
 * @param {boolean} isBelowVerdict true if a verdict has the main heading
 */
export function renderInstructions(page, draft, step, isBelowVerdict) {
  const { stage, title, explanation, goal, starter } = step;
  const { workbench } = page;

  const addStarter = () => {
    page.editor.change(withStarter(draft.source, starter, workbench.inspection?.handled));
    workbench.amend({ starters: [...draft.starters, stage] });
    page.pane = "code";
    page.updateComplete.then(() => page.editor.view.focus()); // the button is about to disappear
  };
  const isDone = draft.starters.includes(stage) || workbench.passed || workbench.attacking?.clean;
  const offer = html`<div class="choices"><button @click=${addStarter}>Add this stage's starter code</button></div>`;

  return html`
    <section class="instructions" aria-label="Instructions">
      ${isBelowVerdict ? html`<h2>${title}</h2>` : html`<h1>${title}</h1>`}
      <p class="goal"><b>Goal:</b> ${prose(goal)}</p>
      ${isDone ? nothing : offer}
      ${explanation.map((paragraph) => html`<p>${prose(paragraph)}</p>`)}
    </section>`;
}
