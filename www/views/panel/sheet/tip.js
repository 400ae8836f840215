// The tooltip of a line on the sheet: its rule's full sentence, its source and the invariant that depends on it.

import { renderCitation } from "../../../content/citations.js";
import { html, nothing } from "../../../ui/element.js";

/** @import { RuleView } from "../../../engine/types" */

/** The tooltip's width, and its distance from its line and from the window's edge. In pixels. */
const WIDTH = 290;
const GAP = 8;

/** @param {RuleView | undefined} rule */
export function renderTip(rule) {
  const { words, source = "", invariant, inactiveWithout: setting } = rule ?? {};
  const content = html`
    ${words}
    <small>${renderCitation(source)}${invariant ? ` · protects ${invariant}` : nothing}</small>
    ${setting ? html`<small>Needs the option “${setting.option} ${setting.value}”.</small>` : nothing}`;
  return html`<div class="tip" role="tooltip" popover="manual">${rule ? content : nothing}</div>`;
}

/**
 * Shows the tooltip to the left of a line, where it doesn't cover the lines that the pointer moves on to. In a narrow
 * window it goes above the line, and lets the pointer through to the lines that it covers.
 * @param {HTMLElement} tip
 * @param {Element} line
 */
export function showTip(tip, line) {
  tip.showPopover();
  tip.style.width = `${WIDTH}px`;

  const { left, top } = line.getBoundingClientRect();
  const fitsBeside = left >= WIDTH + GAP;
  const y = fitsBeside ? top : top - tip.offsetHeight;
  tip.style.pointerEvents = fitsBeside ? "" : "none";
  tip.style.left = `${fitsBeside ? left - WIDTH : GAP}px`;
  tip.style.top = `${Math.max(GAP, Math.min(y, innerHeight - tip.offsetHeight - GAP))}px`;
}
