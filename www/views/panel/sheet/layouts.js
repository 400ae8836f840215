// How the sheet's boxes are arranged at each width, and on paper.

import { css } from "../../../ui/element.js";

/** The columns as the protocol has arranged them. */
const asArranged = css`
  display: flex;
  gap: var(--sheet-gap, 10px);
  .column {
    flex: 1;
    min-width: 0;
  }
  .column > .box:last-child {
    margin-bottom: 0;
  }
  .key {
    display: flex;
  }
  & + .key {
    display: none;
  }
`;

export const sheetLayouts = css`
  .column > .box {
    margin-bottom: var(--sheet-gap, 10px);
    break-inside: avoid;
  }
  .column .key {
    display: none;
  }
  .columns + .key {
    margin: 10px 0;
  }

  @media screen {
    @container (width >= 560px) {
      .columns[data-count="2"] {
        ${asArranged}
      }
      .columns {
        columns: 2;
        column-gap: var(--sheet-gap, 10px);
      }
      /* Otherwise, opening a box would move the others between the columns. */
      .folded {
        column-span: all;
      }
    }
    @container (width >= 830px) {
      .columns {
        ${asArranged}
      }
    }
  }

  /* The conditions go under their lines wherever they can't be shown by hovering. The height is that of the tab. */
  @media (hover: hover) and (width >= 520px) {
    @container (height >= 340px) {
      .exact:not(:has(:checked)) {
        display: none;
      }
    }
  }
  @media (hover: none), (width < 520px) {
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
    .line,
    summary {
      scroll-margin: 0;
    }
  }

  /* One page holds the basic algorithm with its conditions, variables and messages, but not the extensions. */
  @media print {
    :host {
      container-type: normal;
      overflow: visible;
      font-size: 7.5pt;
    }
    .columns {
      --row: 1.4em;
      --air: 3px;
      --sheet-gap: 6px;
      columns: 3;
      column-gap: 6px;
    }
    .columns[data-count="2"] {
      columns: 2;
      font-size: 9pt;
    }
    .columns .column :is(.box, .box.reference) {
      margin: 0 0 6px;
      padding: 3px 0;
      overflow: visible;
      border: 1px solid var(--line);
      border-radius: 5px;
      box-decoration-break: clone;
      break-inside: auto;
    }
    .columns .box :is(h2, summary) {
      font-size: 1.15em;
      font-weight: 700;
      break-after: avoid;
    }
    li,
    dl > div {
      break-inside: avoid;
    }
    .columns .box :is(li, li > .line) {
      grid-template-columns: 10px 1fr;
      padding: 0 2px;
      background: none;
      box-shadow: none;
      color: var(--ink);
    }
    .words {
      font-weight: 600;
    }
    .indented {
      --indent: 6px;
    }
    .condition {
      display: block;
      padding: 0 2px 2px calc(12px + var(--indent, 0px));
      line-height: 1.2;
    }
    .reference::details-content {
      content-visibility: visible;
    }
    details:not(.reference),
    summary::before,
    :is(.exact, .key, .sign, .switch, .link, .count, .actor) {
      display: none;
    }
  }
`;
