// Renders what is below the log grid: the state, unless it has a column, and the legend of the marks on screen.
// Screen readers get both from the rows instead.

import { css, html, nothing } from "../../ui/element.js";
import { tagStyle } from "../draw/entry.js";
import { textWidth } from "../draw/labels.js";
import { PAIR_GAP, pairsWidth } from "./states.js";

/** @import { LegendItem } from "./legend-items.js" */
/** @import { Grid } from "./model.js" */

/** In pixels: the usual width of a sample, the gap after it, and that between items. */
const SAMPLE = 20;
const SAMPLE_GAP = 5;
const ITEM_GAP = 13;
/** The widths below which the legend of a run without a story gets another line, in pixels. */
const BREAKS = [900, 600];

/**
 * Returns the number of lines to keep for a run that could come to any mark, so that the rows don't move.
 * @param {number} width the grid's width
 */
export const usualLines = (width) => 2 + BREAKS.filter((limit) => width < limit).length;

/**
 * Returns the number of lines that a grid's footer takes.
 * @param {Pick<Grid, "stateLine" | "legend">} grid
 * @param {{ width: number, size: number }} footer its width and its font size
 */
export function footerLines({ stateLine, legend }, { width, size }) {
  /** @param {LegendItem} item */
  const itemWidth = ({ words, sample, text = "" }) =>
    textWidth(words, size) + (sample ? Math.max(SAMPLE, textWidth(text, size) + 6) + SAMPLE_GAP : 0);
  /** @param {number[]} widths */
  const linesOf = (widths) => {
    let [lines, used] = [0, Number.POSITIVE_INFINITY];
    for (const one of widths) {
      if (used + one > width) [lines, used] = [lines + 1, 0];
      used += one + ITEM_GAP;
    }
    return lines;
  };

  const parts = stateLine.map(({ label, pairs }) => textWidth(label, size) + pairsWidth(pairs, size));
  return linesOf(parts) + linesOf(legend.map(itemWidth));
}

/**
 * @param {Grid["stateLine"]} parts
 */
export function renderStateLine(parts) {
  if (parts.length === 0) return nothing;

  const items = parts.map(
    ({ label, pairs }) => html`<li>${label}${pairs.map((pair) => html`<b>${pair}</b>`)}</li>`,
  );
  return html`<ul class="state-line" translate="no">${items}</ul>`;
}

/** @param {LegendItem[]} legend */
export function renderLegend(legend) {
  const items = legend.map(({ words, sample, text, tab }) => {
    const box = html`<i class=${sample} .style=${tab ? tagStyle(tab) : ""} translate="no">${text}</i>`;
    return html`<li>${sample ? box : nothing}${words}</li>`;
  });
  return html`<ul class="legend">${items}</ul>`;
}

export const footerStyles = css`
  .legend,
  .state-line {
    display: flex;
    flex-wrap: wrap;
    align-content: start;
    gap: 0 ${ITEM_GAP}px;
    color: var(--dim);
    font-size: var(--s1);
    line-height: calc(1.2em + 3px);
  }
  :is(.legend, .state-line) li {
    display: flex;
    align-items: center;
    white-space: nowrap;
  }
  .state-line {
    margin-bottom: 3px;
  }
  .state-line b {
    margin-left: ${PAIR_GAP}em;
    color: var(--ink);
    font-weight: 650;
  }
  .legend i {
    display: grid;
    place-content: center;
    min-width: ${SAMPLE}px;
    height: 1.1em;
    margin-right: ${SAMPLE_GAP}px;
    border-radius: 5px;
    font-style: normal;
    line-height: 1;
  }
  .legend .tag {
    padding-inline: 3px;
    background: var(--tag);
    color: var(--on-tag);
  }
  .legend .stripe {
    min-width: 4px;
    padding: 0;
    border-radius: 4px 0 0 4px;
  }
  .legend .highlight {
    border: 3px solid var(--mat);
  }
  .legend .unsaved {
    font-style: italic;
  }
  .legend .discarded::before {
    content: "";
    width: 12px;
    border-top: 1px solid;
  }
  .legend .damaged {
    border: 2px dashed var(--red);
  }
  .legend .commit-bar {
    min-width: 3px;
    background: var(--ink);
  }
  .legend :is(.match, .next) {
    min-width: 9px;
    height: 9px;
    background: var(--ink);
  }
  .legend .next {
    border-radius: 0;
    clip-path: polygon(50% 0, 100% 100%, 0 100%);
  }
  .legend .partition {
    height: 0;
    border-top: 1.5px dashed var(--red);
    border-radius: 0;
  }
  .legend .leader {
    border-radius: 1em;
    background: var(--now);
  }
  .legend .stale {
    border-radius: 1em;
    background: var(--past);
  }
  .legend .down {
    border: 1.5px dotted var(--edge);
    border-radius: 1em;
  }
  @media (forced-colors: active) {
    .legend :is(.commit-bar, .match, .next) {
      background: CanvasText;
    }
    .legend :is(.tag, .leader, .stale) {
      border: 1px solid;
    }
    .legend .leader {
      border-width: 3px;
    }
  }
`;
