// Sets up CodeMirror's Find and Replace panel, and gives it the site's look.

import { search, searchKeymap } from "@codemirror/search";
import { EditorState } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { css } from "../../ui/element.js";
import { keyOf } from "../../views/player/keys.js";

/**
 * True for Ctrl+F, or Command+F on a Mac.
 * @param {KeyboardEvent} event
 */
export function isFindKey(event) {
  return keyOf(event) === "f" && (event.ctrlKey || event.metaKey);
}

export const find = [
  search({ scrollToMatch: (match) => EditorView.scrollIntoView(match, { yMargin: 48 }) }),
  EditorState.phrases.of({
    next: "Next",
    previous: "Previous",
    "match case": "Match case",
    regexp: "Regex",
    "by word": "Whole word",
    Replace: "Replace with",
    replace: "Replace",
    "replace all": "Replace all",
    close: "Close Find",
  }),
  // The bindings without a scope are for multiple cursors and another panel, which this editor doesn't have.
  keymap.of(searchKeymap.filter(({ scope }) => scope)),
];

export const findStyles = css`
  .code .cm-editor .cm-panels {
    z-index: 1;
    border-color: var(--line);
    background: var(--ground);
    color: var(--ink);
  }
  .code .cm-editor .cm-searchMatch {
    border-radius: 3px;
    background: color-mix(in srgb, var(--ink) 14%, transparent);
  }
  .code .cm-editor .cm-searchMatch-selected {
    outline: 1.5px solid var(--ink);
  }

  .code .cm-editor .cm-panel.cm-search {
    padding: 4px 28px 4px 8px;
  }
  .code .cm-search :is(.cm-textfield, .cm-button) {
    min-height: 28px;
    padding: 0 8px;
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--raised);
    font-size: var(--s1);
    outline-offset: -1px;
  }
  .code .cm-search .cm-textfield {
    width: calc(100% - 14.4em);
  }
  .code .cm-search .cm-button {
    width: 6.2em;
    padding: 0;
  }
  .code .cm-editor .cm-search .cm-button:is(:hover, :active) {
    background: var(--press);
  }
  .code .cm-editor .cm-panel.cm-search label {
    display: inline-flex;
    gap: 2px;
    align-items: center;
    font-size: var(--s1);
    vertical-align: middle;
    accent-color: var(--ink);
  }
  .code .cm-editor .cm-panel.cm-search [name="close"] {
    top: 4px;
    width: 28px;
    font-size: var(--s2);
  }
  /* Selecting every match needs multiple cursors. */
  .cm-search [name="select"] {
    display: none;
  }
`;
