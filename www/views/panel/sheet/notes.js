// What follows the rules on a sheet: the protocol's variables and messages, and the key to the signs.

import { html, nothing } from "../../../ui/element.js";
import { withVariables } from "../../player/story/struck.js";
import { renderSign } from "./line.js";

/** @import { SheetBoxView, SheetLineView } from "../../../engine/types" */

/**
 * Renders the folded boxes that have no rules. Their lines are names, and their conditions are descriptions.
 * @param {SheetBoxView[]} folded
 */
export function renderReference(folded) {
  const boxes = folded.filter(({ lines }) => lines.every(({ rule }) => !rule));
  if (boxes.length === 0) return nothing;

  const heading = boxes.map(({ title }, n) => (n === 0 ? title : title.toLowerCase())).join(" and ");
  const renderEntry = (/** @type {SheetLineView} */ { text, condition }) =>
    html`<div><dt>${withVariables(text)}</dt> <dd>${withVariables(condition)}</dd></div>`;
  return html`
    <details class="box">
      <summary tabindex="-1">${heading}</summary>
      ${boxes.map(({ lines }) => html`<dl>${lines.map(renderEntry)}</dl>`)}
    </details>`;
}

/**
 * Renders the legend for a sheet's symbols.
 * @param {SheetLineView[]} lines
 */
export function renderLegend(lines) {
  const start = html`<p>${renderSign("start")} Good first rule</p>`;
  return html`
    <div class="key">
      ${lines.some(({ isGoodStart }) => isGoodStart) ? start : nothing}
      <p>${renderSign("progress")} Needed for progress</p>
    </div>`;
}
