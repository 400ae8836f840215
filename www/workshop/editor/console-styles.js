// Styles for the console. Blue marks the output of the event on screen, like the lines that ran in the editor.

import { css } from "../../ui/element.js";

/** The height of one row of text, in pixels. */
export const ROW_HEIGHT = 20;
/** The width of everything in a line except its text, in characters: the widths in `.line`, and one to spare. */
export const GUTTER = 16;

export const consoleStyles = css`
  :host {
    flex: 0 0 40%;
    min-height: 0;
    border-top: 1px solid var(--line);
    background: var(--ground);
  }
  section {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
  }

  .bar {
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 4px 6px 4px 8px;
    border-bottom: 1px solid var(--line);
  }
  .bar :is(input[type="text"], select, button) {
    min-height: 28px;
    padding: 0 6px;
  }
  .bar input {
    flex: 1 1 0;
    width: 0;
    max-width: 15em;
    outline-offset: -1px;
  }
  .bar :is(select, button) {
    flex: none;
    border-color: transparent;
    background: none;
  }
  .bar button {
    display: grid;
    place-items: center;
    color: var(--dim);
  }
  .count {
    flex: 1 1 0;
    overflow: hidden;
    color: var(--dim);
    font-variant-numeric: tabular-nums;
    text-align: right;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .list,
  .empty,
  .character {
    grid-area: 2 / 1;
  }
  .list {
    overflow: auto;
    overflow-anchor: none;
    outline-offset: -2px;
    scrollbar-gutter: stable;
    scrollbar-width: thin;
  }
  .list,
  .character,
  code {
    font-family: ui-monospace, Menlo, Consolas, monospace;
    font-size-adjust: ch-width 0.53;
  }
  .empty {
    padding: 6px 14px;
    overflow: hidden;
    color: var(--dim);
  }
  .character {
    width: 1ch;
    visibility: hidden;
  }

  .line {
    display: grid;
    grid-template-columns: minmax(10ch, max-content) 4.5ch max-content;
    padding-left: 0.5ch;
    line-height: ${ROW_HEIGHT}px;
    white-space: pre;
    cursor: pointer;
  }
  .line:hover {
    background: var(--press);
  }
  .line.now {
    background: color-mix(in srgb, var(--now) 9%, var(--raised));
    box-shadow: inset 3px 0 var(--now);
  }
  .line.future {
    color: var(--dim);
  }
  .line b {
    text-align: center;
  }
  .list:focus-visible [data-current] .text {
    text-decoration: underline;
  }
  .moment {
    color: var(--dim);
    text-align: right;
  }
  mark {
    border-radius: 3px;
    background: color-mix(in srgb, var(--ink) 16%, transparent);
    color: var(--ink);
  }
`;
