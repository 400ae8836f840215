// Styles that give CodeMirror the site's look, shared by the scenario editor and the program editor.

import { css } from "../../../ui/element.js";

export const codeStyles = css`
  .cm-editor {
    height: 100%;
    background: var(--raised);
  }
  .cm-editor.cm-focused {
    outline: none;
  }
  .cm-editor .cm-scroller {
    font-family: ui-monospace, Menlo, Consolas, monospace;
    line-height: 1.55;
  }
  .cm-editor .cm-content {
    caret-color: var(--ink);
    padding: 6px 0;
  }
  .cm-editor .cm-gutters {
    background: none;
    color: var(--dim);
    border: 0;
  }
  .cm-editor ::selection {
    background: color-mix(in srgb, var(--ink) 28%, transparent) !important;
  }
  .cm-editor .cm-tooltip {
    max-width: min(340px, 90vw);
    background: var(--raised);
    border: 1px solid var(--line);
    border-radius: 8px;
    box-shadow: 0 8px 28px rgb(0 0 0 / 18%);
    color: var(--ink);
  }
  .cm-editor .cm-tooltip.cm-tooltip-autocomplete > ul {
    max-height: 13em;
    font-family: inherit;
    font-size: var(--s1);
  }
  .cm-editor .cm-tooltip.cm-tooltip-autocomplete > ul > li {
    padding: 4px 10px;
    white-space: normal;
  }
  .cm-editor .cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected] {
    background: var(--ink);
    color: var(--ground);
  }
  .cm-editor .cm-completionLabel {
    font-weight: 600;
  }
  .cm-editor .cm-completionMatchedText {
    text-decoration: none;
  }
  .cm-editor .cm-completionDetail {
    margin-left: 0.8em;
    font-style: normal;
    opacity: 0.85;
  }
  .cm-editor .cm-diagnostic {
    padding: 6px 10px;
    border-left-width: 3px;
  }
  .cm-editor .cm-lintRange {
    background: none;
    text-decoration-line: underline;
    text-decoration-style: wavy;
    text-decoration-color: var(--red);
    text-decoration-thickness: 1px;
    text-underline-offset: 4px;
  }
  .cm-editor .cm-lintRange-info {
    text-decoration-color: var(--dim);
  }
`;
