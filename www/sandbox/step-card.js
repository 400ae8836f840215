// <playground-step-card> explains one event: what arrived, what the server checked, what changed, and which rule
// decided. All of the protocol's terms come from the engine.

import { renderCitation } from "../scenarios/citations.js";
import { BaseElement, css, define, html, nothing } from "../ui/element.js";
import { base, controls } from "../ui/styles.js";
import { icon, iconStyles } from "./icons.js";

/** @import { CheckView, MessageField, SentMessages, StepCard, VariableChange } from "../engine/types" */

/**
 * The icon for each outcome of a check, and its name for screen readers.
 * @type {Record<CheckView["outcome"], [Parameters<typeof icon>[0], string]>}
 */
const OUTCOMES = {
  passed: ["tick", "Passed"],
  failed: ["cross", "Failed"],
  idle: ["dash", "No effect"],
};

const DISK = { saved: "saved to disk", pending: "disk write started" };

const styles = css`
  :host {
    min-height: 0;
    overflow: hidden auto;
    scrollbar-width: thin;
    container-type: inline-size;
    font-size: var(--s1);
    line-height: var(--card-leading, 1.3);
  }
  article {
    display: grid;
    gap: var(--card-gap, 8px);
    grid-template-columns: minmax(0, 1fr);
    padding: var(--card-gap, 8px) 12px;
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--raised);
    overflow-wrap: anywhere;
  }
  header {
    display: flex;
    align-items: start;
    justify-content: space-between;
    gap: 8px;
  }
  h2 {
    font-size: var(--s2);
    font-weight: 650;
  }
  header button {
    flex: none;
    display: grid;
    place-items: center;
    width: 28px;
    min-height: 28px;
    margin: -4px -6px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--dim);
  }
  h3 {
    display: inline;
    margin-right: 2px;
    font-size: inherit;
    font-weight: 400;
    color: var(--dim);
  }
  b {
    font-weight: 650;
  }
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: 1px;
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--line);
    overflow: hidden;
  }
  dl > div {
    flex: 1 1 auto;
    padding: 2px 6px;
    background: var(--raised);
  }
  dt {
    color: var(--dim);
  }
  dd {
    font-weight: 650;
    font-variant-numeric: tabular-nums;
  }
  .columns,
  .checks li {
    display: flex;
    align-items: start;
    gap: 6px;
  }
  .columns {
    justify-content: space-between;
    color: var(--dim);
  }
  .checks li {
    padding-top: var(--row-gap, 3px);
  }
  .checks .symbol {
    width: 13px;
    height: 1lh;
    stroke-width: 2.2;
  }
  .checks p {
    flex: 1;
  }
  .checks b {
    display: inline-block;
  }
  .checks .idle {
    color: var(--dim);
  }
  .checks .idle b {
    font-weight: 400;
  }
  .heading {
    flex: none;
    max-width: 36%;
    color: var(--dim);
    text-align: right;
  }
  .changes {
    line-height: calc(var(--card-leading, 1.3) + 0.1);
  }
  .change {
    display: inline-block;
    padding: 0 5px;
    border-radius: 6px;
    background: var(--press);
    line-height: var(--card-leading, 1.3);
  }
  .effect + .effect::before {
    content: "· ";
    color: var(--dim);
  }
  .rule {
    padding-top: var(--card-gap, 8px);
    border-top: 1px solid var(--line);
  }
  @media (pointer: coarse) {
    header button {
      width: 40px;
      min-height: 40px;
      margin: -10px -12px;
    }
  }
`;

export class PlaygroundStepCard extends BaseElement {
  static properties = { card: { attribute: false } };
  static styles = [base, controls, iconStyles, styles];

  constructor() {
    super();
    /** @type {StepCard | null} */
    this.card = null;
  }

  render() {
    if (!this.card) return nothing;
    const { title, fields, checks, rule } = this.card;
    return html`<article aria-label="This step">
      <header>
        <h2 aria-live="polite">${title}</h2>
        <button aria-label="Close this step's card" title="Close" @click=${() => this.bubble("close-card")}>${icon("cross")}</button>
      </header>
      ${fields.length > 0 ? html`<dl aria-label="The message's fields">${fields.map(renderField)}</dl>` : nothing}
      ${renderChecks(checks)}
      ${renderChanges(this.card)}
      ${rule ? html`<div class="rule"><h3>Rule:</h3> ${rule.words} <span class="dim">${renderCitation(rule.source)}</span></div>` : nothing}
    </article>`;
  }

  updated() {
    this.scrollTop = 0;
  }
}

/** @param {MessageField} field */
function renderField({ name, value }) {
  return html`<div><dt translate="no">${name}</dt><dd>${value}</dd></div>`;
}

/**
 * Renders the checks, with the paper that they cite as the heading of the right-hand column.
 * @param {CheckView[]} checks
 */
function renderChecks(checks) {
  if (checks.length === 0) return nothing;
  const mainPaper = checks.find(({ paper }) => paper)?.paper ?? "";
  return html`<section class="checks">
    <div class="columns"><h3>Checked:</h3><span>${renderCitation(mainPaper)}</span></div>
    <ol>${checks.map((check) => renderCheck(check, mainPaper))}</ol>
  </section>`;
}

/**
 * @param {CheckView} check
 * @param {string} mainPaper
 */
function renderCheck({ test, finding, outcome, paper, heading, rule, isOverridden }, mainPaper) {
  const [symbol, label] = OUTCOMES[outcome];
  const location = paper === mainPaper ? heading : `${paper} ${heading}`.trim();
  return html`<li class="${outcome} ${isOverridden ? "red" : ""}" title="${rule.words} (${rule.source})">
    ${icon(symbol)}
    <p><span class="sr">${label}: </span>${isOverridden ? html`<b>Rule off:</b> ` : nothing}${test}${finding ? html`: <b>${finding}</b>` : nothing}</p>
    ${location ? html`<span class="heading">${location}</span>` : nothing}
  </li>`;
}

/** @param {StepCard} card */
function renderChanges({ changes, timers, disk, sent, checks }) {
  const effects = [
    ...timers.map(({ name, change }) => `${name} ${change}`),
    ...(disk ? [DISK[disk]] : []),
    ...sent.map(renderSent),
  ];
  const isEmpty = changes.length + effects.length === 0;
  if (isEmpty && checks.length === 0) return nothing;
  return html`<section class="changes">
    <h3>Changed:</h3>
    ${changes.map(renderChange)}
    ${(isEmpty ? ["nothing"] : effects).map((effect) => html`<span class="effect">${effect} </span>`)}
  </section>`;
}

/** @param {VariableChange} change */
function renderChange({ name, before, after }) {
  return html`<span class="change"><span translate="no">${name}</span> ${before ?? nothing} → <b>${after ?? "deleted"}</b></span> `;
}

/** @param {SentMessages} messages */
function renderSent({ kind, to, fields, isWaiting }) {
  const details = fields.map(({ name, value }) => `${name} ${value}`).join(", ");
  return html`${isWaiting ? "will send" : "sent"} <b>${kind}</b> to ${to.join(", ")}${isWaiting ? " once that's saved" : nothing}${details ? html` <span class="dim">(${details})</span>` : nothing}`;
}

define("playground-step-card", PlaygroundStepCard);
