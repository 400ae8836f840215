// The styles of a figure's two endings. See pair.js.

import { css } from "../../ui/element.js";

export const pairStyles = css`
  .panes > .picture.earlier {
    grid-column: 1;
  }
  [data-pair="columns"] > .panes {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  /* Each column has a background of its own, which is red if that ending has failed. */
  [data-pair="columns"] > .panes > * {
    background: var(--ground);
  }
  [data-pair="columns"] > .panes > .earlier {
    box-shadow: inset -1px 0 var(--line);
  }
  .panes > playground-shared-legend {
    grid-area: 3 / 1 / auto / -1;
    box-sizing: content-box;
    padding: 4px 16px;
    border-top: 1px solid var(--line);
  }
  .heading[data-failure],
  .heading.earlier[data-failure] ~ .earlier,
  .heading.live[data-failure] ~ .live {
    --ground: var(--red-ground);
  }
  [data-pair="live"] .picture.earlier,
  [data-pair="earlier"] .picture.live {
    visibility: hidden;
  }
  .picture:has(.client-row) {
    grid-template-rows: auto minmax(0, 1fr);
  }
  .picture .client-row {
    margin: 4px 12px -6px 16px;
  }
  /* Lower entries leave room for a group's label between two rows. */
  .client-row ~ playground-log-grid {
    --max-cell: 24px;
  }
  .heading {
    padding: 8px 12px 0 18px;
    font-size: var(--s1);
    line-height: 1.35;
    text-wrap: pretty;
  }
  .heading .struck {
    display: inline;
    margin-left: 4px;
  }
  .figure :is(.heading, .switch) [data-colour="red"] {
    color: var(--red);
  }
  .figure :is(.heading, .switch) [data-colour="now"] {
    color: var(--now);
  }
  .banner .switch {
    grid-area: 1 / 1;
    align-self: center;
    height: 34px;
    margin-top: 2px;
    font-weight: 400;
  }
  .banner .switch.reserved {
    visibility: hidden;
  }
  .banner .switch button {
    flex: 1 1 0;
  }
`;
