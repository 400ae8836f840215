// How the sheet's boxes are arranged at each width, and on paper.

import { css, unsafeCSS } from "../../../ui/element.js";

/** A window with a mouse, and with room to set aside for describing the line under it. */
export const CAN_POINT = "(hover: hover) and (width >= 700px)";

/** The columns as the protocol has arranged them. The notes go under the last but one, or under all once unfolded. */
const asArranged = css`
  display: grid;
  grid-template: auto 1fr / repeat(var(--count), minmax(0, 1fr));
  .column {
    grid-row: 1 / 3;
  }
  .column:nth-last-child(3) {
    grid-row: 1;
    grid-column: -3;
  }
  .notes {
    grid-area: 2 / -3;
  }
  .notes:has([open]) {
    grid-area: 3 / 1 / auto / -1;
  }
`;

export const sheetLayouts = css`
  .columns {
    --count: 3;
    column-gap: var(--sheet-gap, 10px);
  }
  .columns[data-count="2"] {
    --count: 2;
  }
  .column > .box {
    margin-bottom: var(--sheet-gap, 10px);
    break-inside: avoid;
  }
  /* Otherwise, unfolding a box would move the others between the columns. */
  .folded,
  .notes {
    column-span: all;
  }
  :is(details, .line, summary) {
    scroll-margin: 40px;
  }
  /* This keeps whatever is scrolled into view clear of the index and the footer. */
  :host([inSandbox]) :is(.box, .line, summary) {
    scroll-margin: var(--clearance, 64px 0 6.2em);
  }
  :host([inSandbox]) .key {
    margin: 6px 0;
  }

  @media screen {
    @container (width >= 560px) {
      .columns[data-count="2"] {
        ${asArranged}
      }
      .columns {
        columns: 2;
      }
    }
    @container (width >= 830px) {
      .columns {
        ${asArranged}
      }
    }
  }

  /* The conditions go under their lines wherever they can't be shown by hovering. The height query measures the tab. */
  @media ${unsafeCSS(CAN_POINT)} {
    @container (height >= 340px) {
      .exact:not(:has(:checked)) {
        display: none;
      }
    }
  }
  @media ${unsafeCSS(`not (${CAN_POINT})`)} {
    .footer {
      display: none;
    }
  }
  @container (height < 340px) {
    .index,
    .footer {
      display: none;
    }
    slot {
      display: block;
      margin-top: 8px;
    }
    .columns {
      --clearance: 0;
    }
  }

  /* One page holds the basic algorithm with its conditions, variables and messages, but not the extensions. */
  @media print {
    :host {
      container-type: normal;
      overflow: visible;
      --s1: 0.8em;
      --s2: 8.5pt;
      --s3: 1.15em;
      font-size: var(--s2);
    }
    .columns {
      --row: 1.25em;
      --air: 3px;
      --sheet-gap: 6px;
      columns: var(--count);
      font-size: var(--s2);
    }
    .columns[data-count="3"]:has(dl) {
      --s2: 7pt;
    }
    .columns div .box {
      margin: 0 0 6px;
      padding: 3px 0;
      border: 1px solid var(--line);
      border-radius: 5px;
    }
    .columns .box :is(h2, summary) {
      font-size: var(--s3);
      font-weight: 700;
    }
    .columns .box :is(li, li > .line) {
      grid-template-columns: 10px 1fr;
      padding: 0 2px;
      background: none;
      box-shadow: none;
      color: var(--ink);
    }
    .note {
      font-size: var(--s1);
    }
    .words {
      font-weight: 700;
    }
    .indented {
      --indent: 6px;
    }
    .condition {
      display: block;
      padding: 0 2px 2px calc(12px + var(--indent, 0px));
    }
    :is(.condition, dl > div, dd) {
      color: var(--ink);
      line-height: 1.15;
    }
    .notes {
      padding-top: 6px;
    }
    details::details-content {
      content-visibility: visible;
    }
    .folded,
    summary::before,
    :is(.exact, .key, .sign, .switch, .link, .count, .actor) {
      display: none;
    }
  }
`;
