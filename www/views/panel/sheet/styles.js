// The sheet's styles. The number of columns depends on its width alone. Lighting or striking a line only changes
// colours and signs, so nothing moves.

import { css } from "../../../ui/element.js";

export const sheetStyles = css`
  :host {
    container-type: inline-size;
    overflow: hidden auto;
    overscroll-behavior: contain;
    scrollbar-width: thin;
    font-size: var(--sheet-type, var(--s1));
  }
  .columns,
  .column {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--sheet-gap, 10px);
  }
  .box {
    padding: var(--air, 3px) 0;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--raised);
    scroll-margin-top: 64px;
  }
  h2,
  summary {
    display: flex;
    align-items: center;
    gap: 7px;
    min-height: var(--row, 26px);
    padding: 0 9px;
    font-size: inherit;
    font-weight: 700;
  }
  .note,
  .count {
    color: var(--dim);
    font-weight: 400;
  }
  .actor,
  .count {
    margin-left: auto;
  }
  .actor {
    color: var(--now);
    font-weight: 650;
  }
  .actor + .count {
    margin-left: 0;
  }
  .box:has([data-verdict="overridden"]) .actor {
    color: var(--red);
  }

  .line,
  button.line {
    display: grid;
    grid-template-columns: 12px minmax(0, 1fr) 13px 22px;
    align-items: center;
    width: 100%;
    min-height: var(--row, 26px);
    padding: 0 7px 0 9px;
    border: 0;
    border-radius: 0;
    background: none;
    line-height: 1.2;
    text-align: left;
    scroll-margin: 64px;
    transition: background-color 300ms;
  }
  .line:focus-visible,
  summary:focus-visible {
    outline-offset: -2px;
  }
  p.line,
  .number,
  button.line.inactive,
  button.line.extra[aria-checked="false"] {
    color: var(--dim);
  }
  p.line .words {
    grid-column: 2 / -1;
  }
  .indented .words {
    padding-left: 12px;
  }
  .sign svg {
    display: block;
    width: 12px;
    fill: none;
    stroke: var(--dim);
    stroke-width: 1.3;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .sign .start {
    fill: var(--dim);
  }

  /* Each line that can be pressed ends in a small switch. */
  .switch {
    justify-self: end;
    width: 18px;
    height: 11px;
    padding: 1px;
    border: 1px solid var(--edge);
    border-radius: 6px;
  }
  .switch::after {
    content: "";
    display: block;
    width: 7px;
    height: 7px;
    border-radius: 50%;
    background: var(--edge);
    forced-color-adjust: none;
  }
  [aria-checked="true"] .switch {
    background: var(--edge);
  }
  [aria-checked="true"] .switch::after {
    translate: 7px;
    background: var(--raised);
  }
  @media (hover: hover) {
    button.line:hover:enabled {
      background: var(--press);
    }
    button.line:not(.extra, [aria-current]):hover .words {
      text-decoration-line: line-through;
      text-decoration-color: var(--edge);
    }
  }

  button.line[aria-checked="false"]:not(.extra) .words {
    color: var(--red);
    text-decoration-line: line-through;
    text-decoration-color: currentColor;
  }
  button.line[data-verdict]:enabled {
    background: var(--votes);
  }
  button.line[data-verdict="overridden"]:enabled {
    background: var(--red-pale);
  }
  [data-verdict] .sign svg {
    stroke: var(--now);
    stroke-width: 2;
  }
  [data-verdict="overridden"] .sign svg {
    stroke: var(--red);
  }
  button.line[aria-current] {
    box-shadow: inset 3px 0 var(--ink);
  }

  .folded details:not([open]) {
    padding: 0;
    border-block-width: 0;
    border-color: transparent;
    background: none;
  }
  .folded details[open] {
    margin: 4px 0;
  }
  summary {
    cursor: pointer;
  }
  :not([open]) > summary {
    font-weight: 400;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  summary::before {
    content: "";
    width: 5px;
    height: 5px;
    margin-right: 2px;
    border: solid var(--dim);
    border-width: 1.5px 1.5px 0 0;
    rotate: 45deg;
  }
  [open] > summary::before {
    rotate: 135deg;
  }
  .key {
    display: grid;
    gap: 3px;
    padding: 0 10px;
    color: var(--dim);
  }
  .key p {
    display: flex;
    align-items: center;
    gap: 6px;
  }

  /* In one column, an index shows which boxes are lit, because the sheet never scrolls by itself. */
  .index {
    position: sticky;
    top: 0;
    z-index: 1;
    display: flex;
    flex-wrap: wrap;
    padding: 6px 0;
    background: var(--ground);
  }
  .index button {
    min-height: 24px;
    padding: 0 6px;
    border: 0;
    border-radius: 7px;
    background: none;
    color: var(--dim);
  }
  .index button.lit {
    background: var(--votes);
    color: var(--ink);
  }
  .index + .columns .key {
    order: 1;
  }

  .tip {
    position: fixed;
    inset: auto;
    margin: 0;
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--raised);
    box-shadow: 0 6px 20px rgb(0 0 0 / 16%);
    color: var(--ink);
    font-size: var(--s1);
    line-height: 1.4;
  }
  .tip small {
    display: block;
    margin-top: 4px;
    color: var(--dim);
    font-size: inherit;
  }

  @container (width >= 720px) {
    .columns {
      grid-template-columns: repeat(3, minmax(0, 1fr));
    }
    .index {
      display: none;
    }
  }
  @media (pointer: coarse) {
    :host {
      --row: 40px;
    }
  }
  @media (prefers-reduced-motion: reduce) {
    .line,
    button.line {
      transition: none;
    }
  }
  @media (forced-colors: active) {
    .line[data-verdict] {
      outline: 1px solid Highlight;
      outline-offset: -1px;
    }
  }
`;
