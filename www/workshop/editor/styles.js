// The layout of the Write your own page. On a wide screen, the code is to the left of the sandbox. On a narrower one
// the two take turns, and the task stays in view with either.

import { css } from "../../ui/element.js";
import { scrolling } from "../../ui/styles.js";

export const pageStyles = css`
  :host {
    height: 100%;
    container-type: size;
  }
  .page {
    --margin: clamp(16px, 15cqw - 170px, 34px);
    position: relative;
    display: grid;
    grid-template:
      "code run" minmax(0, 1fr)
      "actions run" 68px
      / calc(var(--margin) + clamp(580px, 42.4cqw, 760px)) minmax(0, 1fr);
    height: 100%;
  }
  .page > * {
    min-width: 0;
    min-height: 0;
  }
  code,
  .reference dt {
    font-family: ui-monospace, Menlo, Consolas, monospace;
  }
  code {
    color: var(--ink);
    font-size: var(--s1);
  }
  .page ~ .sr {
    top: 0;
  }
  .panes {
    display: none;
  }

  .notice {
    display: flex;
    align-items: start;
    gap: 12px;
    padding: 6px 6px 6px 14px;
    border: 1px solid var(--red);
    border-radius: 12px;
    background: var(--raised);
    font-size: var(--s1);
  }
  .page > .notice {
    position: absolute;
    inset: 44px 20px auto;
    z-index: 5;
    max-width: 560px;
    margin: 0 auto;
    box-shadow: 0 8px 24px rgb(0 0 0 / 14%);
  }
  .notice p {
    flex: 1;
    padding: 5px 0;
    overflow-wrap: anywhere;
  }
  .notice > button {
    width: 30px;
    min-height: 30px;
    padding: 0;
    border: 0;
    background: none;
  }

  program-editor {
    grid-area: code;
    margin: 0 0 12px var(--margin);
  }
  .file {
    display: flex;
    flex: none;
    align-items: center;
    height: 40px;
    padding: 0 6px 0 14px;
    box-sizing: content-box;
    border-bottom: 1px solid var(--line);
  }
  .file p {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
  }
  .file span {
    margin-left: 4px;
  }
  .file button {
    display: flex;
    align-items: center;
    gap: 2px;
    min-height: 30px;
    padding: 0 8px;
    border: 0;
    background: none;
  }
  .file [aria-expanded="true"] {
    background: var(--press);
  }
  .warning {
    flex: none;
    padding: 6px 14px;
    border-bottom: 1px solid var(--line);
    background: var(--band);
  }
  .warning button.plain {
    min-height: 0;
    font-weight: 650;
  }

  .reference {
    flex: 0 1 42%;
    min-height: 0;
    padding: 10px 14px;
    overflow-x: hidden;
    border-top: 1px solid var(--line);
    outline-offset: -3px;
    background: var(--ground);
    ${scrolling}
  }
  .reference > p {
    margin-bottom: 8px;
    color: var(--dim);
  }
  .reference dl {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    gap: 6px 16px;
  }
  .reference dt {
    font-weight: 700;
    overflow-wrap: anywhere;
  }
  .reference dd {
    color: var(--dim);
  }

  .actions {
    display: flex;
    grid-area: actions;
    align-items: center;
    gap: 14px;
    padding-left: var(--margin);
    border-top: 1px solid var(--line);
    font-size: var(--s1);
  }
  .go {
    flex: none;
    width: 8.4em;
    height: 44px;
    padding: 0;
    border-color: var(--edge);
    border-radius: 12px;
    font-size: var(--s2);
    font-weight: 650;
  }
  .actions select {
    min-width: 0;
    padding: 4px 6px;
    border-color: transparent;
    background: none;
    color: var(--dim);
    field-sizing: content;
  }
  .actions .copy {
    flex: none;
    margin-left: auto;
  }
  .progress {
    display: grid;
    flex: 1;
    gap: 6px;
    min-width: 0;
    font-variant-numeric: tabular-nums;
  }
  progress {
    width: 100%;
    height: 6px;
    overflow: hidden;
    border: 0;
    border-radius: 3px;
    background: var(--line);
    appearance: none;
  }
  progress::-webkit-progress-bar {
    background: none;
  }
  progress::-webkit-progress-value {
    background: var(--ink);
  }
  progress::-moz-progress-bar {
    background: var(--ink);
  }

  .run {
    grid-area: run;
  }
  program-cluster {
    height: 100%;
  }

  @media (width < 1240px) {
    .page {
      --margin: clamp(12px, 2.4cqw, 28px);
      grid-template:
        "panes panes" auto
        "code task" minmax(0, 1fr)
        "actions actions" 56px
        / minmax(0, 1fr) calc(clamp(216px, 100cqw - 650px, 340px) + var(--margin));
    }
    .panes {
      display: flex;
      grid-area: panes;
      margin: 0 var(--margin) 8px;
    }
    .panes button {
      flex: 1;
    }
    .aside {
      grid-area: task;
      margin: 0 var(--margin) 12px 12px;
      padding: 12px 14px;
      overflow-x: hidden;
      border: 1px solid var(--line);
      border-radius: 12px;
      outline-offset: -3px;
      background: var(--raised);
      --paper: var(--raised);
      container-type: inline-size;
      ${scrolling}
    }
    .actions {
      padding-right: var(--margin);
    }
    .run {
      grid-area: 2 / 1 / -1 / -1;
    }
    [data-pane="cluster"] :is(program-editor, .actions) {
      display: none;
    }
    /* The cluster keeps its size, so that it's ready when its turn comes. */
    [data-pane="code"] .run {
      visibility: hidden;
    }
  }
  @media (width < 560px), (width < 900px) and (orientation: portrait) {
    .page {
      grid-template:
        "panes" auto
        "task" clamp(140px, 27cqh, 230px)
        "code" minmax(0, 1fr)
        "actions" 56px
        / minmax(0, 1fr);
    }
    .aside,
    program-editor {
      margin: 0 var(--margin) 8px;
    }
    .actions {
      gap: 8px;
    }
    .go {
      width: 7.4em;
    }
  }
  @media (width < 560px) {
    .file {
      padding: 0 4px 0 10px;
    }
    .file button {
      padding: 0 5px;
    }
    .file [aria-haspopup] .symbol {
      display: none;
    }
  }
  @media (width < 760px) {
    .reference dl {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
    .reference dd {
      margin-bottom: 8px;
    }
  }
`;
