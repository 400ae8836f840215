// Reports what an attack found. A pass only says how many schedules were tried, because an attack can't prove
// that a program is correct.

import { html, nothing } from "../../ui/element.js";
import { capitalise, counted, groupDigits } from "../../ui/format.js";
import { withChips } from "../../views/player/chips.js";
import { commandStates } from "../../views/player/commands.js";
import { DEFAULT_SCHEDULES } from "../program/coordinator.js";
import { EXAMPLES } from "../program/examples.js";
import { STAGE_NAMES } from "./actions.js";
import { prose } from "./prose.js";
import { workshopStep } from "./workshop.js";

/** @import { Violation } from "../../engine/types" */
/** @import { Draft } from "./drafts.js" */
/** @import { WritePage } from "./page.js" */
/** @import { RunPosition, Review } from "./review.js" */
/** @import { Pass } from "./workbench.js" */

/**
 * Returns the headline and details of the current result, or null if there is none.
 * @param {WritePage} page
 * @param {Draft} draft
 * @param {unknown} restore the button that undoes a suggested deletion
 */
export function renderVerdict(page, draft, restore) {
  const { attacking, passed, claim, failure } = page.workbench;
  if (attacking?.clean && attacking.progress?.phase !== "shrinking") {
    return renderFirstResult(page, draft, attacking.clean);
  }
  if (passed) return renderPass(page, draft, passed);
  if (claim) return renderClaim(page, claim);
  if (!failure) return null;

  return failure.violation
    ? renderFailure(page, failure, failure.violation, restore)
    : renderFixed(page, failure);
}

/**
 * @param {WritePage} page
 * @param {Draft} draft
 * @param {Pass} pass
 */
function renderPass(page, draft, { schedules }) {
  const isLast = workshopStep(draft) && !workshopStep(draft, 1);
  const caveat =
    schedules < DEFAULT_SCHEDULES
      ? `This pass is provisional, because a full attack tries ${groupDigits(DEFAULT_SCHEDULES)}.`
      : "This is evidence, not proof.";
  return html`
    <h1>No failure in ${groupDigits(schedules)} schedules.</h1>
    <p>${isLast ? "That was the last stage. " : ""}${caveat} The link has your code and this result, so a teacher can repeat the attack.</p>
    ${renderWarning(page)}
    <div class="choices">
      ${renderNextStage(page, draft)}
      <button @click=${() => page.copyLink()}>${page.isCopied ? "Link copied" : "Copy a link to this result"}</button>
    </div>`;
}

/**
 * @param {WritePage} page
 * @param {Draft} draft
 * @param {number} schedules
 */
function renderFirstResult(page, draft, schedules) {
  const next = renderNextStage(page, draft);
  const advice =
    next === nothing
      ? ""
      : " You can go on in the meantime: the stage gets its tick if the search finds nothing.";

  return html`
    <h1 class="long">No failure in ${groupDigits(schedules)} schedules. Still searching…</h1>
    <p>Most bugs have shown up by now, but some take longer.${page.workbench.attacking?.isGraded ? advice : ""}</p>
    <div class="choices">${next}</div>`;
}

/**
 * @param {WritePage} page
 * @param {Draft} draft
 */
function renderNextStage(page, draft) {
  const next = workshopStep(draft, 1);
  if (!next) return nothing;

  const enter = () => page.workbench.setStage(next.stage);
  return html`<button class="first" @click=${enter}>Next stage: ${capitalise(next.stage)}</button>`;
}

/**
 * Renders the first likely mistake, which is often the cause of a failure. The editor marks the others.
 * @param {WritePage} page
 */
function renderWarning(page) {
  const { warnings } = page.workbench;
  const warning = warnings.find(({ line }) => line > 0) ?? warnings[0];
  if (!warning) return nothing;

  const where = html`<button class="plain" @click=${() => page.goTo(warning)}>Line ${warning.line}</button>: `;
  return html`<p class="note">${warning.line > 0 ? where : nothing}${prose(warning.message)}</p>`;
}

/**
 * Renders a pass that a link reports. Anyone can write such a link, so it's only the sender's word.
 * @param {WritePage} page
 * @param {Pass} claim
 */
export function renderClaim({ workbench }, claim) {
  const stage = workbench.draft?.stage ?? "retries";
  const claimant = workbench.saving ? "This link says your" : "The sender says this";
  return html`
    <h1 class="long">${claimant} program passed ${groupDigits(claim.schedules)} schedules.</h1>
    <p>
      That was at stage <b>${stage}</b> (${STAGE_NAMES[stage]}), with seed ${claim.seed}. A link can claim anything, so
      repeat the attack to check it.
    </p>
    <div class="choices"><button @click=${() => workbench.attack(claim)}>Repeat this attack</button></div>`;
}

/**
 * @param {WritePage} page
 * @param {Review} review
 * @param {Violation} violation
 * @param {unknown} restore
 */
function renderFailure(page, review, violation, restore) {
  const { cluster, workbench } = page;
  const { impact, end } = review;
  const frame = cluster.isChanged ? null : cluster.player.frame;
  const states = commandStates(frame);

  const opening = openingOf(review, workbench.isReplayed);
  const what = impact?.harm ?? `${violation.text}.`;
  const details = cluster.isChanged
    ? "You've changed the run, so the cluster no longer shows this failure. The buttons above go back to it."
    : withChips(detailsOf(review, violation, frame?.position), states);

  const trouble = keyMomentOf(review);
  const jump = (/** @type {string} */ label, /** @type {RunPosition} */ moment) => html`
    <button class="moment" aria-pressed=${frame?.position === moment.position}
      @click=${() => page.visit(moment)}>${label}</button>`;

  // An example's note only explains the attack at its own stage.
  const { draft } = workbench;
  const example = EXAMPLES.find(({ source, stage }) => source === draft?.source && stage === draft.stage);

  // The details change with the moment on screen, so they come last, where they can't move the buttons.
  return html`
    <h1 class="long"><span class="red">${opening}</span> ${withChips(what, states)}</h1>
    <div class="choices" role="group" aria-label="Moments of the failing run">
      ${jump("Start", { at: 0, position: 1 })}
      ${trouble ? jump(trouble.label, trouble.moment) : nothing}
      ${jump("Failure", end)}
      <button class="plain" @click=${() => page.explain(end)}>Why?</button>
      ${restore}
    </div>
    <p>${details}</p>
    ${example?.note ? html`<p class="note">${example.note}</p>` : renderWarning(page)}`;
}

/**
 * Returns the start of a failure's headline.
 * @param {Review} review
 * @param {boolean} isReplayed true if the run has been replayed after an edit
 */
function openingOf({ twoLeaders, lastWorking, end }, isReplayed) {
  const outcome = lastWorking
    ? `stalled after event ${groupDigits(lastWorking.position)}.`
    : `broken at event ${groupDigits(end.position)}.`;
  const verdict = isReplayed ? `Still ${outcome}` : capitalise(outcome);
  return twoLeaders ? `${twoLeaders.text} at event ${groupDigits(twoLeaders.position)}. ${verdict}` : verdict;
}

/**
 * Describes the first sign of trouble, or the failure's effects once the user has reached it.
 * @param {Review} review
 * @param {Violation} violation
 * @param {number | undefined} position the position on screen
 */
function detailsOf({ impact, sign, lastWorking, end, lastStep }, violation, position) {
  const effects = [impact?.how, impact?.clients, `That violates “${violation.name}”.`];
  const isAtSign = sign && !lastWorking && position !== end.position;

  const sentences = [
    ...(isAtSign ? [`The trouble starts at event ${sign.position}: ${sign.text}.`] : effects),
    lastStep && !lastWorking && `After event ${lastStep.position}, the cluster runs by itself.`,
  ];
  return sentences.filter(Boolean).join(" ");
}

/**
 * Returns the most telling moment before a failure, if there is one.
 * @param {Review} review
 */
function keyMomentOf({ lastWorking, sign, lastStep }) {
  if (lastWorking) return { label: "Last step that worked", moment: lastWorking };
  if (sign) return { label: "First sign of trouble", moment: sign };
  return lastStep && { label: "Last action", moment: lastStep };
}

/**
 * @param {WritePage} page
 * @param {Review} review
 */
function renderFixed({ workbench }, { skipped, steps }) {
  const missing = `${skipped} of its ${counted(steps, "action")} no longer ${skipped === 1 ? "happens" : "happen"}`;
  const differs = `Your servers now behave differently, so ${missing}. `;

  return html`
    <h1>This run no longer fails.</h1>
    <p>${skipped > 0 ? differs : ""}That's only one schedule. Attack again to try the others.</p>
    <div class="choices"><button @click=${() => workbench.startFresh()}>Start a fresh cluster</button></div>`;
}
