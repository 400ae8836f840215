// Draws the situations covered by the exhaustive search as a grid of dots.

import { html } from "../../../ui/element.js";

/** @import { Part } from "../rounds.js" */

/** The approximate number of dots. */
const DOTS = 750;
/** The dots per row. If that would need more than `ROWS` rows, the rows are made 50% longer. */
const COLUMNS = 50;
const ROWS = 20;
const SIZE = 14;

/** @param {Part} part */
export function renderSituationGrid({ situations }) {
  const each = 10 ** Math.round(Math.log10(situations / DOTS));
  const dots = Math.round(situations / each);

  const isMany = situations / each > COLUMNS * ROWS;
  const columns = isMany ? COLUMNS * 1.5 : COLUMNS;
  const rows = Math.floor(dots / columns);
  const rest = dots % columns;
  const totalRows = Math.ceil(situations / each / columns);
  const filled = `M0 0H${columns * SIZE}V${rows * SIZE}H${rest * SIZE}v${rest ? SIZE : 0}H0z`;

  return html`
    <div class="situations">
      <svg viewBox="0 0 ${columns * SIZE} ${totalRows * SIZE}" aria-hidden="true">
        <defs>
          <pattern id="dot" width=${SIZE} height=${SIZE} patternUnits="userSpaceOnUse">
            <circle cx=${SIZE / 2} cy=${SIZE / 2} r="4"></circle>
          </pattern>
        </defs>
        <path fill="url(#dot)" d=${filled}></path>
      </svg>
      <p class="dim">
        Each dot represents ${each.toLocaleString("en")} situations. A failure would show up in red.
      </p>
    </div>`;
}
