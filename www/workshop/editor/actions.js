// The controls around the editor: the bar with the program's name and menus, the API reference, and the row
// with the Attack button.

import { html, nothing } from "../../ui/element.js";
import { groupDigits } from "../../ui/format.js";
import { icon } from "../../ui/icons.js";
import { API } from "../program/api.js";
import { STAGES } from "../program/stages.js";
import { download } from "./files.js";
import { exampleItems, fileItems } from "./menus.js";
import { prose } from "./prose.js";

/** @import { StageKey } from "../program/types" */
/** @import { Draft, SaveOutcome } from "./drafts.js" */
/** @import { Item } from "./menus.js" */
/** @import { Drawer, WritePage } from "./page.js" */
/** @import { Attacking } from "./workbench.js" */

/**
 * What the attack tries at each stage.
 * @type {Record<StageKey, string>}
 */
export const STAGE_NAMES = {
  elect: "elections only",
  replicate: "with clients",
  crashes: "with crashes",
  partitions: "with partitions",
  retries: "with every fault",
  safety: "safety only",
  byzantine: "with a liar",
};

/** @type {Record<SaveOutcome, string>} */
const SAVING = { saved: "saved", forked: "saved as a copy", failed: "not saved" };

/**
 * @param {WritePage} page
 * @param {Draft} draft
 */
export function renderFileBar(page, draft) {
  const { saving } = page.workbench;
  const menu = (/** @type {string} */ title, /** @type {() => Item[]} */ items) => {
    const open = (/** @type {Event} */ event) => page.openMenu(title, items(), event);
    return html`<button aria-haspopup="menu" @click=${open}>${title}${icon("down")}</button>`;
  };
  const toggle = (/** @type {string} */ label, /** @type {Drawer} */ drawer) =>
    html`<button aria-expanded=${page.drawer === drawer} @click=${() => page.toggle(drawer)}>${label}</button>`;

  return html`
    <div slot="bar" class="file">
      <p>
        <b>${draft.name}</b>
        <span class=${saving === "failed" ? "red" : "dim"}>${saving ? SAVING[saving] : ""}</span>
      </p>
      ${menu("Examples", () => exampleItems(page))}
      ${menu("Drafts", () => fileItems(page, draft))}
      <button aria-label="Find and replace" title="Find and replace (Ctrl+F)"
        @click=${() => page.editor.find()}>${icon("search")}</button>
      ${toggle("Console", "console")}
      ${toggle("API", "reference")}
    </div>
    ${renderSavingProblem(saving, draft)}`;
}

/**
 * @param {SaveOutcome | null} saving
 * @param {Draft} draft
 */
function renderSavingProblem(saving, draft) {
  if (saving === "forked") {
    return html`
      <p slot="bar" class="warning" role="status">
        Another tab changed this draft, so your version was saved as a copy. Both are under Drafts.
      </p>`;
  }
  if (saving !== "failed") return nothing;

  return html`
    <p slot="bar" class="warning" role="alert">
      This browser's storage is full or switched off, so your changes aren't being saved.
      <button class="plain" @click=${() => download(draft)}>Download the program</button>
    </p>`;
}

/**
 * Says which variables are read as the role, the term and the log. It's empty until the program has loaded.
 * @param {WritePage} page
 */
function describeDetectedVariables({ workbench: { running, inspection } }) {
  if (!running || !inspection) return "";
  const nameOf = (/** @type {string | null} */ name) => (name ? `\`${name}\`` : "not found");
  const { role, term, vote, log, commit } = inspection;
  const readings = { Role: role, Term: term, Vote: vote, Log: log, "Commit index": commit };
  return Object.entries(readings)
    .map(([label, name]) => `${label}: ${nameOf(name)}`)
    .join(" · ");
}

/** @param {WritePage} page */
export function renderReference(page) {
  return html`
    <section class="reference" aria-label="API reference" tabindex="0">
      <p>The picture and the checks read some of your variables. ${prose(describeDetectedVariables(page))}</p>
      <dl>${API.map(({ signature, summary }) => html`<dt translate="no">${signature}</dt><dd>${prose(summary)}</dd>`)}</dl>
    </section>`;
}

/**
 * The main button keeps the keyboard focus as it changes between Run, Attack and Cancel.
 * @param {WritePage} page
 * @param {Draft} draft
 */
export function renderActions(page, draft) {
  const { attacking } = page.workbench;
  const { label, title, press } = mainAction(page, draft);
  const others = html`
    ${draft.isWorkshop || !draft.isTrusted ? nothing : renderStageChoice(page, draft)}
    <button class="plain copy" @click=${() => page.copyLink()}>${page.isCopied ? "Copied" : "Copy link"}</button>`;

  return html`
    <div class="actions">
      <button class="go ${attacking ? "" : "first"}" title=${title ?? nothing} @click=${press}>${label}</button>
      ${attacking ? renderProgress(attacking) : others}
    </div>`;
}

/**
 * @param {WritePage} page
 * @param {Draft} draft
 * @returns {{ label: string, title?: string, press: () => unknown }}
 */
function mainAction(page, draft) {
  const { workbench } = page;
  if (workbench.attacking) return { label: "Cancel", press: () => workbench.cancel() };
  if (!draft.isTrusted) return { label: "Run", press: () => workbench.trust() };

  return {
    label: workbench.failure || workbench.passed ? "Attack again" : "Attack",
    title: "Search for a run that breaks the program (Ctrl+Enter)",
    press: () => page.attack(),
  };
}

/**
 * @param {WritePage} page
 * @param {Draft} draft
 */
function renderStageChoice({ workbench }, draft) {
  const choose = (/** @type {Event} */ { target }) =>
    workbench.setStage(/** @type {StageKey} */ (/** @type {HTMLSelectElement} */ (target).value));
  const options = STAGES.map(
    ({ key }) => html`<option value=${key} .selected=${key === draft.stage}>${STAGE_NAMES[key]}</option>`,
  );

  return html`<select aria-label="What the attack tries" @change=${choose}>${options}</select>`;
}

/** @param {Attacking} attacking */
function renderProgress({ progress, startedAt }) {
  const { phase = "searching", schedules = 0, of = 1 } = progress ?? {};
  const estimate = timeLeft(performance.now() - startedAt, schedules / of);
  const searching = progress
    ? `${groupDigits(schedules)} of ${groupDigits(of)} schedules tried${estimate}`
    : "Starting the attack…";
  const isShrinking = phase === "shrinking";
  const text = isShrinking ? "Found a failure. Making it shorter…" : searching;

  return html`
    <div class="progress">
      <span aria-hidden="true">${text}</span>
      <progress aria-label="Attack" aria-valuetext=${text} max=${of} value=${isShrinking ? of : schedules}></progress>
    </div>`;
}

/**
 * Estimates how long an attack will take if it finds nothing. It's empty until the estimate has settled.
 * @param {number} elapsed in milliseconds
 * @param {number} done the fraction of the schedules that have been tried
 */
function timeLeft(elapsed, done) {
  if (elapsed < 5_000 || done === 0) return "";

  const minutes = Math.round((elapsed * (1 - done)) / done / 60_000);
  return minutes > 0 ? ` · about ${minutes} min left` : " · under a minute left";
}
