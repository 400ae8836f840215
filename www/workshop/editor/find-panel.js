// The editor's Find and Replace panel. CodeMirror does the searching. Its own panel is replaced because it neither
// counts the matches nor searches as the user types.

import {
  closeSearchPanel,
  findNext,
  findPrevious,
  getSearchQuery,
  replaceAll,
  replaceNext,
  SearchQuery,
  search,
  searchKeymap,
  setSearchQuery,
} from "@codemirror/search";
import { EditorView, keymap, runScopeHandlers } from "@codemirror/view";
import { render } from "lit";
import { live } from "lit/directives/live.js";
import { icon } from "../../playground/sandbox/icons.js";
import { css, html } from "../../ui/element.js";
import { grouped } from "../../ui/format.js";

/** @import { EditorState } from "@codemirror/state" */
/** @import { ViewUpdate } from "@codemirror/view" */

/** @typedef {{ from: number, to: number }} Range */

const OPTIONS = /** @type {const} */ ([
  { key: "caseSensitive", symbol: "Aa", label: "Match case" },
  { key: "wholeWord", symbol: "Word", label: "Match whole word" },
  { key: "regexp", symbol: ".*", label: "Use a regular expression" },
]);

class FindPanel {
  dom = Object.assign(document.createElement("div"), { className: "find", role: "search" });
  /** @type {Range[]} */
  matches = [];

  /** @param {EditorView} view */
  constructor(view) {
    this.view = view;
    this.dom.addEventListener("keydown", (event) => this.onKey(event));
    this.matches = matchesOf(this.query, view.state);
    this.render();
  }

  get query() {
    return getSearchQuery(this.view.state);
  }

  mount() {
    const field = this.dom.querySelector("input");
    field?.focus();
    field?.select();
  }

  /** @param {ViewUpdate} update */
  update({ docChanged, selectionSet, startState, state }) {
    const isStale = docChanged || !this.query.eq(getSearchQuery(startState));
    if (isStale) this.matches = matchesOf(this.query, state);
    if (isStale || selectionSet) this.render();
  }

  /**
   * Changes the query, and selects its first match from the cursor on.
   * @param {Partial<ConstructorParameters<typeof SearchQuery>[0]>} fields
   */
  change(fields) {
    const { view } = this;
    const { search, replace, caseSensitive, wholeWord, regexp } = this.query;
    const query = new SearchQuery({
      search,
      replace,
      caseSensitive,
      wholeWord,
      regexp,
      literal: true,
      ...fields,
    });
    view.dispatch({ effects: setSearchQuery.of(query) });
    if ("replace" in fields) return;

    const match = this.matches.find(({ from }) => from >= view.state.selection.main.from) ?? this.matches[0];
    if (!match) return;
    view.dispatch({ selection: { anchor: match.from, head: match.to }, effects: scrollToMatch(match) });
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const { view } = this;
    const { key, shiftKey, target } = event;
    if (runScopeHandlers(view, event, "search-panel")) return event.preventDefault();
    if (key !== "Enter" || !(target instanceof HTMLInputElement)) return;

    event.preventDefault();
    if (target.name === "replace") replaceNext(view);
    else if (shiftKey) findPrevious(view);
    else findNext(view);
  }

  /** Says which match is selected, or why there is none. */
  get status() {
    const { query, matches } = this;
    if (!query.search) return "";
    if (!query.valid) return "Invalid";
    if (matches.length === 0) return "No results";

    const selected = this.view.state.selection.main;
    const index = matches.findIndex(({ from, to }) => from === selected.from && to === selected.to);
    return index < 0
      ? `${grouped(matches.length)} found`
      : `${grouped(index + 1)} of ${grouped(matches.length)}`;
  }

  render() {
    const { view, query, status } = this;
    const isEmpty = this.matches.length === 0;
    const onInput = (/** @type {"search" | "replace"} */ key) => (/** @type {Event} */ event) =>
      this.change({ [key]: /** @type {HTMLInputElement} */ (event.target).value });
    const options = OPTIONS.map(
      ({ key, symbol, label }) => html`
        <button aria-label=${label} title=${label} aria-pressed=${query[key]}
          @click=${() => this.change({ [key]: !query[key] })}>${symbol}</button>`,
    );

    // The fields come first, so that Tab moves from one to the other. CodeMirror focuses the `main-field`.
    const content = html`
      <div class="field">
        <input type="text" name="search" main-field="true" aria-label="Find" placeholder="Find" spellcheck="false"
          autocapitalize="off" autocomplete="off" .value=${live(query.search)} @input=${onInput("search")}>
        <span class=${isEmpty ? "red" : "dim"} role="status">${status}</span>
      </div>
      <input type="text" name="replace" aria-label="Replace with" placeholder="Replace with" spellcheck="false"
        autocapitalize="off" autocomplete="off" .value=${live(query.replace)} @input=${onInput("replace")}>
      <div class="moves">
        <button class="up" aria-label="Previous match" title="Previous match (Shift+Enter)"
          @click=${() => findPrevious(view)}>${icon("down")}</button>
        <button aria-label="Next match" title="Next match (Enter)" @click=${() => findNext(view)}>${icon("down")}</button>
        ${options}
        <button class="dim" aria-label="Close Find" title="Close (Escape)"
          @click=${() => closeSearchPanel(view)}>${icon("cross")}</button>
      </div>
      <div class="replacing">
        <button @click=${() => replaceNext(view)}>Replace</button>
        <button @click=${() => replaceAll(view)}>Replace all</button>
      </div>`;
    render(content, this.dom);
  }
}

/**
 * @param {SearchQuery} query
 * @param {EditorState} state
 */
function matchesOf(query, state) {
  /** @type {Range[]} */
  const matches = [];
  if (!query.valid) return matches;

  const cursor = query.getCursor(state);
  for (let next = cursor.next(); !next.done; next = cursor.next()) matches.push(next.value);
  return matches;
}

/**
 * Scrolls to a match, with a few lines of context around it.
 * @param {Range} match
 */
function scrollToMatch({ from }) {
  return EditorView.scrollIntoView(from, { y: "nearest", yMargin: 48 });
}

/**
 * True for Ctrl+F, or Command+F on a Mac.
 * @param {KeyboardEvent} event
 */
export function isFindKey({ key, ctrlKey, metaKey }) {
  return key === "f" && (ctrlKey || metaKey);
}

export const find = [
  search({ literal: true, scrollToMatch, createPanel: (view) => new FindPanel(view) }),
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

  .find {
    display: grid;
    grid-auto-flow: column;
    grid-template: auto auto / minmax(0, 1fr) auto;
    gap: 4px 6px;
    padding: 5px 6px 5px 8px;
  }
  .find :is(input[type="text"], button) {
    min-width: 0;
    min-height: 28px;
    padding: 0 6px;
    outline-offset: -1px;
  }
  .find .field {
    display: grid;
    align-items: center;
  }
  .find .field > * {
    grid-area: 1 / 1;
  }
  .find .field input[type="text"] {
    padding-right: 5.6em;
  }
  .find .field span {
    justify-self: end;
    margin-right: 8px;
    font-variant-numeric: tabular-nums;
    pointer-events: none;
  }
  .find :is(.moves, .replacing) {
    display: flex;
    gap: 2px;
  }
  .find .moves button {
    display: grid;
    place-items: center;
    min-width: 28px;
    padding: 0 4px;
    border-color: transparent;
    background: none;
  }
  .find .moves button:hover {
    background: var(--press);
  }
  .find .moves button[aria-pressed="true"] {
    background: var(--ink);
    color: var(--ground);
  }
  .find .up .symbol {
    rotate: 180deg;
  }
  .find .replacing {
    gap: 4px;
  }
  .find .replacing button {
    flex: auto;
  }
`;
