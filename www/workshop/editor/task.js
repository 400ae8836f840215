// The task says what to do next: delete a line, reach a workshop goal, follow a lesson, or agree to run a link's
// program. The result of an attack takes its place, or goes above a workshop's instructions (see verdict.js).

import { html, nothing } from "../../ui/element.js";
import { icon } from "../../ui/icons.js";
import { EXAMPLES } from "../program/examples.js";
import { deletionsIn } from "./deletions.js";
import { savedDrafts } from "./drafts.js";
import { renderLesson } from "./lesson.js";
import { prose } from "./prose.js";
import { renderClaim, renderVerdict } from "./verdict.js";
import {
  renderBackgroundAttacks,
  renderInstructions,
  renderSetback,
  renderStageBar,
  workshopStep,
} from "./workshop.js";

/** @import { Deletion } from "./deletions.js" */
/** @import { Draft } from "./drafts.js" */
/** @import { WritePage } from "./page.js" */

/** @param {WritePage} page */
export function renderTask(page) {
  const { draft } = page.workbench;
  if (!draft) return nothing;

  const content = draft.isTrusted ? renderContent(page, draft) : renderUntrusted(page);
  return html`<div class="task" slot="task">${content}</div>`;
}

/**
 * @param {WritePage} page
 * @param {Draft} draft
 */
function renderContent(page, draft) {
  const step = workshopStep(draft);
  const deletions = deletionsIn(draft);
  const deleted = deletions.find(({ gap }) => gap > 0);

  const verdict = renderVerdict(page, draft, deleted ? renderRestoreButton(page, deleted) : nothing);
  if (!step) return verdict ?? renderIntroduction(page, draft, deletions);

  return html`
    ${renderStageBar(page, draft)}
    ${renderBackgroundAttacks(page)}
    ${renderSetback(page)}
    ${verdict ? html`<div class="verdict">${verdict}</div>` : nothing}
    ${renderInstructions(page, draft, step, verdict !== null)}`;
}

/**
 * @param {WritePage} page
 * @param {Draft} draft
 * @param {Deletion[]} deletions
 */
function renderIntroduction(page, draft, deletions) {
  if (page.cluster.hasStoryBar) return renderLesson(page);
  if (deletions.length > 0) return renderInvitation(page, deletions);

  const example = EXAMPLES.find(({ source }) => source === draft.source);
  const note =
    example?.note ??
    "Every server runs this program. Edit it and the cluster follows, then press Attack to look for a run that breaks it.";
  return html`<h1>${draft.name}</h1><p>${prose(note)}</p>`;
}

/**
 * @param {WritePage} page
 * @param {Deletion[]} deletions
 */
function renderInvitation(page, deletions) {
  const isReady = deletions.some(({ gap }) => gap > 0);
  const workshop = savedDrafts().some(({ isWorkshop }) => isWorkshop)
    ? "Continue the workshop"
    : "Start from nothing";
  const advice = isReady
    ? "The cluster may look fine, but some run needs that line."
    : "We'll find the run that needs it. Pick one below, or edit the code.";

  return html`
    <h1>${isReady ? "Now press Attack." : "Delete a line of Raft."}</h1>
    <p>${advice}</p>
    <div class="choices" role="group" aria-label="Lines to delete">
      ${deletions.map((deletion) => renderDeletionButton(page, deletion))}
    </div>
    <a href="#workshop">${workshop}</a>`;
}

/**
 * @param {WritePage} page
 * @param {Deletion} deletion
 */
function renderDeletionButton(page, { label, text, gap, toggled }) {
  const isDeleted = gap > 0;
  return html`
    <button class="deletion" aria-pressed=${isDeleted} title="${isDeleted ? "Put back" : "Delete"}: ${text.trim()}"
      @click=${() => page.editor.change(toggled)}>${icon("cut")}${label}</button>`;
}

/**
 * @param {WritePage} page
 * @param {Deletion} deletion
 */
function renderRestoreButton(page, { label, toggled }) {
  return html`
    <button class="plain" title=${label} @click=${() => page.editor.change(toggled)}>Put the line back</button>`;
}

/**
 * Renders the heading for a link's program, none of which has run yet.
 * @param {WritePage} page
 */
function renderUntrusted(page) {
  const { claim } = page.workbench;
  if (claim) return renderClaim(page, claim);

  return html`
    <h1>Someone shared this program.</h1>
    <p>
      None of it has run yet. Press Run to start it on simulated servers, where it can't reach this page, your drafts
      or the network.
    </p>`;
}
