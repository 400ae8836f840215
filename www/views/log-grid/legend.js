// Renders the legend below the log grid, which explains the marks that are on screen.

import { html, nothing } from "../../ui/element.js";
import { pointerKind, variableName } from "./progress.js";

/** @import { Grid } from "./model.js" */

/** The widths from which the longest legend fits on one line and on two, in pixels. */
const WIDTHS = { oneLine: 820, twoLines: 400 };

/**
 * Returns the number of lines to keep for the legend, so that the rows don't move as it grows.
 * @param {number} width the grid's width
 */
export const legendLines = (width) => (width >= WIDTHS.oneLine ? 1 : width >= WIDTHS.twoLines ? 2 : 3);

/**
 * @param {Grid} grid
 * @param {{ barName: string, leader: string, note?: string }} texts the name of the commit bar if it needs explaining,
 *   the leader whose markers are shown, and a remark for the end
 */
export function renderLegend(grid, { barName, leader, note }) {
  const states = grid.legend.map(({ state, words }) => html`<li><i class="entry ${state}"></i>${words}</li>`);
  const bar = barName && grid.hasBar ? html`<li class="commit">${barName}</li>` : nothing;
  const markers = grid.markers.map(
    (key) => html`<li><u class=${pointerKind(key) ?? ""}></u>${leader}’s ${variableName(key)}</li>`,
  );
  const remark = note ? html`<li>${note}</li>` : nothing;

  return html`<ul class="legend" aria-hidden="true">${states}${bar}${markers}${remark}</ul>`;
}
