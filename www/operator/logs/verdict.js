// The sections under the answer: the findings, the evidence and the recent errors, and on request the
// timeline, the leaders and the invariants.

import { renderCitation } from "../../content/citations.js";
import { html, nothing } from "../../ui/element.js";
import { groupDigits } from "../../ui/format.js";
import { playgroundUrl } from "../../ui/urls.js";

/** @import { BrokenRule, ObservedErrors, ObservedRule, ObservedView, WitnessLine } from "../../engine/types" */

/**
 * Moves the cursor to a position.
 * @typedef {(position: number) => void} Seek
 */

/** How many leaders are listed at a time. Thousands at once would freeze the page. */
export const LEADERS = 200;

/**
 * Renders the part of the answer that doesn't fit above the button.
 * @param {ObservedView} observed
 * @param {Seek} seek
 */
export function renderDiagnosis(observed, seek) {
  const { details, unknown, advice, proof, errors, broken } = observed;
  const findings = [...details.slice(1), ...unknown].map((text) => html`<li>${text}</li>`);
  const lesson = advice?.lesson;
  const evidence = html`<section class="proof"><h3>Evidence</h3>${renderLines(proof, seek)}</section>`;
  const recentErrors = html`
    <section class="errors">
      <h3>Most frequent recent warnings and errors</h3>
      ${errors.map(renderErrors)}
    </section>`;

  return html`
    ${findings.length ? html`<ul class="findings">${findings}</ul>` : nothing}
    ${lesson ? html`<p>Related lesson: ${renderLink(...lesson)}</p>` : nothing}
    ${renderStall(observed)}
    ${proof.length && !broken.length ? evidence : nothing}
    ${errors.length ? recentErrors : nothing}`;
}

/**
 * Renders the program, and the full name of each server that is abbreviated in the picture.
 * @param {Pick<ObservedView, "program" | "names" | "labels">} observed
 */
export function renderLegend({ program, names, labels }) {
  const renamed = names.flatMap((name, index) =>
    name === labels[index] ? [] : [`${labels[index]} = ${name}`],
  );
  return html`<div class="legend dim">
    ${program ? html`<p>Program: ${program}</p>` : nothing}
    ${renamed.length ? html`<p>In the picture: ${renamed.join(", ")}</p>` : nothing}
  </div>`;
}

/**
 * Renders everything that *Show details* adds.
 * @param {ObservedView} observed
 * @param {Seek} seek
 * @param {number} limit how many leaders to list
 * @param {() => void} showMore raises that limit
 */
export function renderDetails(observed, seek, limit, showMore) {
  const { broken, notes } = observed;
  const paragraphs = notes.map((note) => html`<p>${note}</p>`);
  return html`
    ${renderTimeline(observed, seek)}
    ${broken.slice(1).map((violation) => renderViolation(violation, seek, "later"))}
    ${renderLeaders(observed, seek, limit, showMore)}
    ${notes.length ? html`<section><h3>Notes on the input</h3>${paragraphs}</section>` : nothing}
    ${renderInvariants(observed)}`;
}

/**
 * @param {BrokenRule} violation
 * @param {Seek} seek
 * @param {"first" | "later"} order
 */
export function renderViolation({ text, rule, witnesses }, seek, order) {
  return html`
    <section class=${order}>
      <h3>Violation of “${rule.name}”</h3>
      <p class="what">${text}</p>
      <p class="rule">${rule.words} <span class="dim">${renderCitation(rule.source)}</span></p>
      ${renderLines(witnesses, seek)}
    </section>`;
}

/**
 * Renders the longest stall, with a link to the planner.
 * @param {Pick<ObservedView, "pause" | "names">} observed
 */
function renderStall({ pause, names }) {
  if (!pause) return nothing;
  const name = names[Number(pause.server.slice(1)) - 1];
  const planner = renderLink(pause.plan, "Plan timeouts for it");
  return html`<p>The longest stall was ${pause.length}, on ${name}. ${planner}</p>`;
}

/**
 * Renders a link that opens in a new tab. The user's files aren't kept, so Back couldn't restore the diagnosis.
 * @param {string} address
 * @param {string} label
 */
function renderLink(address, label) {
  return html`<a href=${playgroundUrl(`#${address}`)} target="_blank">${label}</a>`;
}

/**
 * Renders log lines verbatim. Each one is a button that moves the cursor to it.
 * @param {WitnessLine[]} lines
 * @param {Seek} seek
 */
function renderLines(lines, seek) {
  const items = lines.map(
    ({ place, text, position, when }) => html`
      <li>
        <button @click=${() => seek(position)}>
          <span class="place">${place} <span>${when}</span></span><code>${text}</code>
        </button>
      </li>`,
  );
  return html`<ul class="lines">${items}</ul>`;
}

/** @param {ObservedErrors} errors */
function renderErrors({ source, partial, kinds }) {
  const items = kinds.map(
    ({ count, location, text, detail }) => html`
      <li class="error">
        <span class="place">${groupDigits(count)}${partial ? "+" : ""}×, most recently in ${location}</span>
        <code>${text}</code>${detail ? html`<code>${detail}</code>` : nothing}
      </li>`,
  );
  return html`<h4>${source}</h4><ul class="lines">${items}</ul>`;
}

/**
 * Renders a list item that moves the cursor to its event.
 * @param {{ position: number, when: string }} event
 * @param {unknown} label
 * @param {Seek} seek
 */
function renderEvent({ position, when }, label, seek) {
  return html`
    <li>
      <button @click=${() => seek(position)}><span class="when">${when}</span><span>${label}</span></button>
    </li>`;
}

/**
 * @param {Pick<ObservedView, "steps">} observed
 * @param {Seek} seek
 */
function renderTimeline({ steps }, seek) {
  if (steps.length === 0) return nothing;
  return html`
    <section class="story">
      <h3>Timeline</h3>
      <ol class="steps">${steps.map((step) => renderEvent(step, step.text, seek))}</ol>
    </section>`;
}

/**
 * Returns the first leaders, and those that were in office at a violation.
 * @param {Pick<ObservedView, "leaders" | "broken">} observed
 * @param {number} limit
 */
export function listedLeaders({ leaders, broken }, limit) {
  const lines = broken.flatMap(({ witnesses }) => witnesses);
  const involved = new Set(
    lines.map((line) => leaders.findLast(({ position }) => position <= line.position)),
  );
  return leaders.filter((leader, index) => index < limit || involved.has(leader));
}

/**
 * @param {ObservedView} observed
 * @param {Seek} seek
 * @param {number} limit
 * @param {() => void} showMore
 */
function renderLeaders(observed, seek, limit, showMore) {
  const count = observed.leaders.length;
  if (count === 0) return html`<section><h3>Leaders</h3><p>These logs don't identify a leader.</p></section>`;

  const rows = listedLeaders(observed, limit).map((leader) => {
    const { term, server } = leader;
    const name = observed.names[Number(server.slice(1)) - 1];
    return renderEvent(leader, html`<b>${name}</b>${term === null ? "" : ` in term ${term}`}`, seek);
  });

  const others = observed.broken.length ? ", and those involved in a violation" : "";
  const more = html`
    <p>Showing the first ${groupDigits(limit)} of ${groupDigits(count)}${others}.</p>
    <button @click=${showMore}>Show ${groupDigits(Math.min(LEADERS, count - limit))} more</button>`;

  return html`
    <section>
      <h3>Leaders</h3>
      <ol class="leaders">${rows}</ol>
      ${count > limit ? more : nothing}
    </section>`;
}

/** @param {Pick<ObservedView, "kept" | "untested" | "clear">} observed */
function renderInvariants({ kept, untested, clear }) {
  /** @param {ObservedRule} rule */
  const renderUnchecked = ({ name, needs }) => html`<dt>${name}</dt><dd>Needs ${needs}.</dd>`;
  const unchecked = html`
    <details>
      <summary>${untested.length} couldn't be checked</summary>
      <dl class="untested">${untested.map(renderUnchecked)}</dl>
    </details>`;

  return html`
    <section class="kept">
      <h3>Invariants</h3>
      ${clear ? html`<p>${clear}</p>` : nothing}
      ${kept.length ? html`<p>These hold: ${kept.map(({ name }) => name).join(", ")}.</p>` : nothing}
      ${untested.length ? unchecked : nothing}
    </section>`;
}
