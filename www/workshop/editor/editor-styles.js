// Styles for the program editor. Blue marks the lines that ran, and red marks a mistake or the step that
// fails.

import { css } from "../../ui/element.js";

export const editorStyles = css`
  :host {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    overflow: clip;
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--raised);
    font-size: var(--s1);
  }
  .code {
    flex: 1 1 0;
    min-height: 40px;
    container-type: inline-size;
    --mark: var(--now);
    --tint: color-mix(in srgb, var(--now) 9%, var(--raised));
  }
  .code[data-trouble] {
    --mark: var(--red);
    --tint: color-mix(in srgb, var(--red) 9%, var(--raised));
  }
  .code .cm-editor.cm-focused {
    box-shadow: inset 0 0 0 1px var(--edge);
  }
  .code .cm-editor .cm-scroller {
    /* The examples have 76 columns of 0.53 em, next to the line numbers and a scroll bar. */
    --s1: clamp(13px, (100cqw - 54px) / 40.3, 15px);
    font-size: var(--s1);
    line-height: 1.5;
    scrollbar-width: thin;
  }
  /* Monospace fonts differ in width, so they are all scaled to the same one. */
  code {
    font-family: ui-monospace, Menlo, Consolas, monospace;
  }
  .cm-scroller,
  .values,
  code {
    font-size-adjust: ch-width 0.53;
  }
  .code .cm-content {
    outline: none;
  }
  .code .cm-editor .cm-lineNumbers .cm-gutterElement {
    min-width: 32px;
    padding: 0 4px 0 2px;
  }
  .code .cm-line {
    padding: 0 0 0 calc(8px + 4ch);
    text-indent: -4ch;
  }
  .code .cm-editor.cm-focused .cm-matchingBracket {
    background: var(--press);
    outline: 1px solid var(--edge);
  }
  .code .cm-editor .cm-tooltip.cm-completionInfo {
    padding: 6px 10px;
  }
  .code .cm-editor .cm-tooltip .cm-completionDetail {
    margin-left: 0;
  }
  .code .cm-editor .cm-lintRange-warning {
    text-decoration-color: var(--t3);
  }
  .code .cm-editor .cm-diagnostic-warning {
    border-left-color: var(--t3);
  }
  .tok-keyword {
    color: var(--t2);
  }
  .tok-string,
  .tok-string2 {
    color: var(--t4);
  }
  .tok-number,
  .tok-bool {
    color: var(--t3);
  }
  .tok-comment {
    color: var(--dim);
  }

  .code .cm-line.ran {
    box-shadow: inset 3px 0 var(--now);
  }
  .code .cm-line.has-change {
    background: var(--tint);
    box-shadow: inset 3px 0 var(--mark);
  }
  .code .cm-line.has-error {
    background: var(--red-pale);
    box-shadow: inset 3px 0 var(--red);
  }
  /* Fade the lines that didn't run, unless the user is editing them. */
  [data-stepping]:not(:focus-within) .cm-line:not(.ran, .has-error, .has-warning),
  [data-stepping]:not(:focus-within) .cm-line:not(.ran, .has-error, .has-warning) span {
    color: color-mix(in srgb, var(--dim) 86%, var(--raised));
  }
  :is(.has-change, .has-error) [class^="tok-"] {
    color: inherit;
  }
  .note {
    display: inline-block;
    margin-left: 2ch;
    text-indent: 0;
    font-weight: 700;
    overflow-wrap: anywhere;
  }
  .note.deleted {
    display: block;
    margin: 0;
    padding-left: 8px;
    background: var(--red-pale);
    color: var(--red);
    font-weight: 400;
    white-space: pre-wrap;
  }
  .note.change {
    color: var(--mark);
  }
  .note.output {
    padding: 0 5px;
    border-radius: 5px;
    background: var(--press);
    font-weight: 400;
  }
  .output::before {
    content: "› " / "Output: ";
    color: var(--dim);
  }
  .note.warning,
  .description .warning {
    color: var(--t3);
  }
  .note.error,
  .description .error {
    color: var(--red);
  }

  .strip {
    flex: none;
    display: flex;
    gap: 8px;
    height: calc(5.8em + 17px);
    padding: 0 8px 0 14px;
    border-top: 1px solid var(--line);
    line-height: 1.45;
  }
  .strip[data-trouble] {
    background: var(--red-ground);
  }
  .description {
    flex: 1;
    min-width: 0;
    padding: 8px 0;
    overflow: hidden auto;
    overflow-wrap: anywhere;
    scrollbar-width: thin;
    outline-offset: -2px;
  }
  .description button.plain {
    min-height: 0;
    font-weight: 700;
  }
  .values {
    display: flex;
    flex-wrap: wrap;
    gap: 0 2ch;
    color: var(--dim);
    font-family: ui-monospace, Menlo, Consolas, monospace;
  }
  .values button,
  .values button:hover:enabled {
    min-height: 0;
    padding: 0;
    border: 0;
    background: none;
    text-align: left;
  }
  .values button:hover {
    text-decoration: underline;
  }
  .values .output {
    color: var(--ink);
  }
  .values .change {
    color: var(--now);
  }
  /* The cluster has the playback controls, so these are only for a narrow screen, where it's out of sight. */
  .steps {
    display: none;
    align-items: end;
    gap: 4px;
    padding-bottom: 8px;
  }
  @media (width < 1240px) {
    .steps {
      display: flex;
    }
  }
  @media (height < 840px) {
    .code .cm-editor .cm-scroller {
      line-height: 1.38;
    }
    .strip {
      height: calc(4.35em + 13px);
    }
    .description {
      padding: 6px 0;
    }
  }
  @media (height < 480px) {
    .strip {
      height: calc(2.9em + 13px);
    }
  }
  .steps button {
    display: grid;
    place-items: center;
    width: 40px;
    height: 40px;
    padding: 0;
    border-color: var(--edge);
    border-radius: 10px;
  }
`;
