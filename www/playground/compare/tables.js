// The tables in a protocol comparison, with one column per protocol: the run's statistics, and each
// protocol's terms for the same concepts.

import { BaseElement, css, define, html, nothing } from "../../ui/element.js";
import { base, scrolling } from "../../ui/styles.js";

/** @import { Comparison } from "../../engine/types" */

export class ComparisonTables extends BaseElement {
  static properties = {
    comparison: { attribute: false },
  };

  static styles = [
    base,
    css`
      :host {
        padding: 8px 34px 24px 16px;
        ${scrolling}
        font-size: var(--s1);
        line-height: 1.4;
      }
      p {
        margin-bottom: 8px;
      }
      h2 {
        font-size: var(--s1);
        margin: 0 0 6px;
      }
      table {
        border-collapse: collapse;
        width: 100%;
        margin-bottom: 18px;
        table-layout: fixed;
      }
      th,
      td {
        text-align: left;
        vertical-align: top;
        padding: 5px 6px 5px 0;
        border-top: 1px solid var(--line);
        overflow-wrap: anywhere;
      }
      thead th {
        border-top: 0;
        font-weight: 600;
        color: var(--dim);
      }
      th:first-child {
        width: 34%;
        font-weight: 500;
      }
      td {
        font-variant-numeric: tabular-nums;
      }
      .counts td {
        font-weight: 600;
      }
      .counts .why td {
        border-top: 0;
        padding-top: 0;
        font-size: var(--s1);
        color: var(--dim);
        font-weight: 400;
      }
      .lacks {
        margin-bottom: 16px;
        color: var(--dim);
      }
      .lacks li {
        overflow-wrap: anywhere;
      }
    `,
  ];

  constructor() {
    super();
    /** @type {Comparison | null} */
    this.comparison = null;
  }

  render() {
    const { comparison } = this;
    if (!comparison) return nothing;

    const names = comparison.sides.map(({ name }) => name);
    const statistics = comparison.counters.map(
      ({ name, words, values }) => html`
        <tr><th scope="row">${name}</th>${values.map((value) => html`<td>${value}</td>`)}</tr>
        <tr class="why"><td colspan=${values.length + 1}>${words}</td></tr>`,
    );
    const terminology = comparison.words.map(
      ({ idea, words }) => html`
        <tr><th scope="row">${idea}</th>${words.map((word) => html`<td>${word || "–"}</td>`)}</tr>`,
    );

    return html`
      <h2 id="counted">Statistics</h2>
      <table class="counts" aria-labelledby="counted">
        ${head("Measure", names)}
        <tbody>${statistics}</tbody>
      </table>
      <p>${comparison.sentence}</p>
      <p class="dim">${comparison.terms}</p>
      ${this.renderUnsupportedSettings(comparison)}
      <h2 id="words">Terminology</h2>
      <table aria-labelledby="words">
        ${head("Concept", names)}
        <tbody>${terminology}</tbody>
      </table>`;
  }

  /**
   * Lists the scenario settings that a protocol doesn't support.
   * @param {Comparison} comparison
   */
  renderUnsupportedSettings({ sides }) {
    if (sides.every(({ lacks }) => lacks.length === 0)) return nothing;

    const items = sides.flatMap(({ name, lacks }) =>
      [...new Set(lacks)].map((lack) => html`<li>${name}: ${lack}</li>`),
    );
    return html`
      <h2>Settings and actions that have no effect here</h2>
      <ul class="lacks">${items}</ul>`;
  }
}

/**
 * @param {string} what
 * @param {string[]} names
 */
function head(what, names) {
  const columns = names.map((name) => html`<th scope="col">${name}</th>`);
  return html`<thead><tr><th scope="col">${what}</th>${columns}</tr></thead>`;
}

define("playground-comparison-tables", ComparisonTables);
