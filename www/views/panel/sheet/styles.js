// The sheet's styles. Lighting or switching a rule only changes colours and signs, so nothing moves.

import { css } from "../../../ui/element.js";
import { scrolling } from "../../../ui/styles.js";

export const sheetStyles = css`
  :host {
    --on: var(--now);
    container-type: inline-size;
    overflow-x: hidden;
    overscroll-behavior: var(--overscroll, contain);
    ${scrolling}
    font-size: var(--sheet-type, var(--s1));
  }
  .box {
    padding: var(--air, 3px) 0;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: 10px;
    background: var(--raised);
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
    white-space: nowrap;
  }
  .note {
    overflow: hidden;
    text-overflow: ellipsis;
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
    grid-template-columns: 12px minmax(0, 1fr) 13px minmax(22px, auto);
    align-items: center;
    width: 100%;
    min-height: var(--row, 26px);
    padding: 0 7px 0 9px;
    border: 0;
    border-radius: 0;
    background: none;
    line-height: 1.2;
    text-align: left;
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
  .indented {
    --indent: 12px;
  }
  .words {
    padding-left: var(--indent, 0);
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

  .switch {
    justify-self: end;
    width: 18px;
    height: 11px;
    padding: 1px;
    border: 1px solid var(--edge);
    border-radius: 6px;
    forced-color-adjust: none;
  }
  .switch::after {
    content: "";
    display: block;
    width: 7px;
    height: 7px;
    border-radius: 50%;
    background: var(--edge);
  }
  [aria-checked="true"] .switch {
    border-color: var(--on);
    background: var(--on);
  }
  [aria-checked="true"] .switch::after {
    translate: 7px;
    background: var(--raised);
  }
  .inactive .switch {
    --on: var(--edge);
  }
  .link {
    margin-left: 3px;
    color: var(--dim);
    text-decoration-line: underline;
    text-underline-offset: 2px;
  }
  .pointed,
  li:has([aria-current]) {
    background: var(--press);
  }

  .exact {
    display: flex;
    align-items: center;
    gap: 6px;
    width: fit-content;
    min-height: var(--row, 26px);
    margin-bottom: 4px;
    accent-color: var(--on);
  }
  .condition {
    display: none;
    padding: 0 9px 8px calc(21px + var(--indent, 0px));
    color: var(--dim);
    line-height: 1.3;
  }
  .exact:has(:checked) ~ .columns .condition {
    display: block;
  }
  dl {
    columns: 19em;
    column-gap: 0;
  }
  dl + dl {
    margin-top: 0.4em;
    padding-top: 0.4em;
    border-top: 1px solid var(--line);
  }
  dl > div {
    break-inside: avoid;
    padding: 0.25em 9px;
    line-height: 1.3;
  }
  dt {
    display: inline;
    margin-right: 0.3em;
    font-weight: 600;
  }
  dd {
    display: inline;
    color: var(--dim);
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

  details:not([open]) {
    padding: 0;
    border-block-width: 0;
    border-color: transparent;
    background: none;
  }
  details[open] {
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
    display: flex;
    flex-wrap: wrap;
    gap: 3px 14px;
    padding: 0 10px;
    color: var(--dim);
  }
  .key p {
    display: flex;
    align-items: center;
    gap: 6px;
  }

  /* In the sandbox, an index shows which boxes are lit, because the sheet never scrolls by itself. */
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

  .footer {
    position: sticky;
    bottom: 0;
    height: 6.2em;
    padding: 7px 6px 0;
    overflow: hidden auto;
    border-top: 1px solid var(--line);
    background: var(--ground);
    line-height: 1.3;
  }
  .footer .source {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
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
