// The scenario editor. Actions on the stage appear in it as new lines. The text is checked as the user types,
// and played on request.
//
// The page never deletes the author's text. It stays in view while the run on screen lacks part of it, and when another
// text takes its place, it's listed above the editor. An edit changes the draft that it started from, unless it replaces
// most of the text at once, which starts a new one.

import { BaseElement, css, define, html, nothing, stopKeysExceptEscape } from "../../../ui/element.js";
import { errorMessage } from "../../../ui/failure.js";
import { delay } from "../../../ui/pending.js";
import { base, controls, scrolling } from "../../../ui/styles.js";
import { keyOf } from "../../player/keys.js";
import { Author } from "./author.js";
import { codeStyles } from "./code-styles.js";
import { codeView, mark, markHere, replace } from "./code-view.js";
import * as drafts from "./drafts.js";
import { rangeOf } from "./positions.js";
import { readScenario } from "./read-file.js";
import { renderSetAside } from "./set-aside.js";

/** @import { Remark } from "../../../engine/types" */
/** @import { EditorView } from "@codemirror/view" */

/**
 * What the page knows about the text that the run on screen came from.
 * @typedef {object} TextOrigin
 * @property {string} openedText that text as its author wrote it, or an empty string if there's only a link
 * @property {boolean} holdsText true if the editor mustn't show the run's text while that lacks part of `openedText`
 * @property {() => void} releaseText called when the author asks for the run's text anyway
 * @property {{ text: string } | null} dropped a file that was dropped on the page, until the editor takes it
 */

/** How long to wait after the last keystroke before checking the text, in milliseconds. */
const DEBOUNCE_MS = 150;
const NOT_STORED = "Your browser's storage is full or blocked, so save your text as a file before you leave.";

/**
 * True if a text has all of another one. The page only ever adds lines at the end.
 * @param {string} text
 * @param {string} other
 */
const includesAll = (text, other) => text.startsWith(other.trimEnd());

const styles = css`
  :host {
    display: flex;
    flex-direction: column;
    gap: 8px;
    height: 100%;
    min-height: 220px;
  }
  .row {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    align-items: center;
  }
  .row button {
    min-height: 32px;
    padding: 2px 10px;
  }
  .row.buttons {
    justify-content: space-between;
  }
  /* The row mustn't wrap when the cursor moves to a line with a longer number. */
  .row .from {
    min-width: 10em;
  }
  .behind {
    padding: 7px 10px;
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--press);
  }
  .behind button {
    min-height: 26px;
    padding: 0 6px;
    border: 0;
    background: none;
    color: var(--ink);
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  .aside {
    flex: none;
    overflow-wrap: anywhere;
  }
  .aside summary {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    cursor: pointer;
  }
  .aside ul {
    --paper: var(--press);
    max-height: min(9em, 16cqh);
    margin: 6px 0 0;
    padding: 0;
    ${scrolling}
    list-style: none;
  }
  .aside span {
    white-space: nowrap;
  }
  .code {
    flex: 1 1 0;
    min-height: 7em;
    border: 1px solid var(--line);
    border-radius: 8px;
    overflow: clip;
  }
  .code:focus-within {
    border-color: var(--ink);
    box-shadow: 0 0 0 1px var(--ink);
  }
  .said {
    min-height: 2.9em;
    overflow-wrap: anywhere;
  }
  .said button {
    min-height: 0;
    padding: 0;
    border: 0;
    background: none;
    text-align: left;
  }
  .said .line {
    font-weight: 600;
    text-decoration: underline;
    text-underline-offset: 2px;
  }
  .said .error .line,
  .said .failure .line,
  .said .unknown .line {
    color: var(--red);
  }

  .here {
    box-shadow: inset 3px 0 var(--ink);
    background: var(--press);
  }
  .word {
    font-weight: 600;
  }
  .comment {
    color: var(--dim);
  }
`;

class TextEditor extends BaseElement {
  static properties = {
    openedText: { attribute: false },
    currentText: { attribute: false },
    at: { attribute: false },
    dropped: { attribute: false },
    remarks: { attribute: false },
    line: { attribute: false },
    newest: { attribute: false },
    statusMessage: { attribute: false },
    setAside: { attribute: false },
  };

  static styles = [base, controls, codeStyles, styles];

  /** The run's text as last copied into the editor. */
  taken = "";
  /** The most recently played text. */
  played = "";
  /**
   * Maps each script line to its line number in the editor.
   * @type {number[]}
   */
  lines = [];
  /**
   * The most recently checked text.
   * @type {string | undefined}
   */
  checked = undefined;
  /** @type {import("../../../ui/pending.js").Delay | undefined} */
  timer = undefined;
  author = new Author();
  /** @type {EditorView | null} */
  view = null;
  /** @type {TextOrigin | null} */
  origin = null;

  constructor() {
    super();
    /** The text that was opened, as its author wrote it. */
    this.openedText = "";
    /** The whole run, as formatted by the engine. */
    this.currentText = "";
    /** The script line that the run has reached. */
    this.at = 0;
    /**
     * Text supplied from outside, such as a dropped file.
     * @type {{ text: string } | null}
     */
    this.dropped = null;

    /** @type {Remark[]} */
    this.remarks = [];
    /** The line that the cursor is on. */
    this.line = 1;
    /**
     * The run's text, if it differs from the text in the editor.
     * @type {string | null}
     */
    this.newest = null;
    /**
     * The status message to show when there are no remarks.
     * @type {string | import("lit").TemplateResult}
     */
    this.statusMessage = "";
    /**
     * The author's scenarios that aren't in the editor.
     * @type {import("./set-aside.js").Draft[]}
     */
    this.setAside = [];
    /** @type {Map<string, string>} the titles of the drafts that have been listed, by their text */
    this.titles = new Map();
  }

  connectedCallback() {
    super.connectedCallback();
    addEventListener("keydown", this.onKey, { capture: true });
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    removeEventListener("keydown", this.onKey, { capture: true });
    this.timer?.cancel();
    this.author.leave();
  }

  /** The text in the editor. */
  get text() {
    return this.view?.state.doc.toString() ?? "";
  }

  /**
   * Returns the author's part of a scenario in the editor, without any lines that the page has added. It may be empty.
   * @param {string} shown
   */
  ownPartOf(shown) {
    const isOpened = this.origin?.holdsText && includesAll(shown, this.openedText);
    return drafts.heldText() || (isOpened ? this.openedText : "");
  }

  firstUpdated() {
    const parent = /** @type {Element} */ (this.renderRoot.querySelector(".code"));
    this.view = codeView({
      root: this.renderRoot,
      parent,
      onchange: () => this.onChange(),
      onedit: (before, change) => this.onEdit(before, change),
      onrun: () => this.run(),
      offers: (text) => this.author.do("offers", text),
    });

    this.setText(drafts.heldText());
  }

  /** @param {Map<string, unknown>} changed */
  updated(changed) {
    if (changed.has("dropped") && this.origin?.dropped) this.receiveDropped(this.origin);
    else if (changed.has("openedText") || changed.has("currentText")) this.follow();
    if (changed.has("at")) this.markCurrentLine();
  }

  /** Highlights the run's current line, if the editor is showing the run's text. */
  markCurrentLine() {
    const isRun = this.newest === null && this.text === this.taken && this.text === this.checked;
    if (this.view) markHere(this.view, isRun ? (this.lines[this.at] ?? 0) : 0);
  }

  /** Copies the run's latest text into the editor, unless that would replace the author's. */
  async follow() {
    const { openedText, currentText, played } = this;
    if (!currentText) return;

    const text = await this.author.do("written", openedText, currentText).catch(() => currentText);
    // Don't overwrite text that was played in the meantime with the previous run.
    if (openedText !== this.openedText || currentText !== this.currentText || played !== this.played) return;

    if (drafts.heldText() === text) drafts.hold("");
    const isHeld = drafts.heldText() !== "";
    if (!isHeld && !this.wouldCutOwnText(text)) return this.adoptRunText(text);

    if (!isHeld && !includesAll(this.text, openedText)) this.setText(openedText);
    this.newest = text;
    this.markCurrentLine();
  }

  /**
   * True if the run was played from the author's text, and has since lost part of it.
   * @param {string} runText
   */
  wouldCutOwnText(runText) {
    return Boolean(this.origin?.holdsText) && !includesAll(runText, this.openedText);
  }

  /** Shows the run's text at the author's request, and sets their own aside. */
  showRunText() {
    const runText = this.newest ?? "";
    if (this.wouldCutOwnText(runText)) {
      drafts.keep(this.openedText);
      this.origin?.releaseText();
    }

    drafts.hold("");
    this.adoptRunText(runText);
  }

  /**
   * Puts a scenario that was set aside back into the editor.
   * @param {string} text
   */
  bringBack(text) {
    this.receive(text);
    this.view?.focus();
    this.follow();
  }

  /** @param {string} text */
  discard(text) {
    drafts.discard(text);
    this.listSetAside();
    this.view?.focus();
  }

  async listSetAside() {
    const others = () => {
      const shown = [this.text, this.ownPartOf(this.text)];
      return drafts.savedDrafts().filter(({ text }) => !shown.includes(text));
    };

    for (const { text } of others())
      if (!this.titles.has(text)) this.titles.set(text, await this.titleOf(text));
    this.setAside = others().map((draft) => ({ ...draft, title: this.titles.get(draft.text) ?? "" }));
  }

  /**
   * A draft can be listed and saved without its title, so this doesn't fail if the engine does.
   * @param {string} text
   */
  async titleOf(text) {
    const outline = await this.author.do("outline", text).catch(() => null);
    return outline?.title ?? "";
  }

  /**
   * Replaces the editor's text with the run's. Undo restores it.
   * @param {string} text
   */
  adoptRunText(text) {
    this.taken = text;
    this.newest = null;
    this.setText(text);
    this.check();
  }

  /** @param {string} text */
  setText(text) {
    if (this.view) replace(this.view, text);
    this.listSetAside();
  }

  /**
   * @param {string} before
   * @param {import("./code-view.js").Change} change
   */
  onEdit(before, change) {
    const { text } = this;
    const own = this.ownPartOf(before);

    if (change === "edit") drafts.keep(text, [before, own]);
    if (change === "replacement") for (const version of [own, text]) drafts.keep(version);
    drafts.hold(text === this.taken ? "" : text);
  }

  onChange() {
    const { view } = this;
    if (!view) return;

    this.line = view.state.doc.lineAt(view.state.selection.main.head).number;
    this.timer?.cancel();
    this.timer = delay(() => this.check(), DEBOUNCE_MS);
  }

  /**
   * Checks the text and shows any problems.
   * @returns {Promise<boolean>} whether it can be played
   */
  async check() {
    const { text } = this;
    this.listSetAside();

    const { remarks, lines } = await this.author.do("check", text);
    if (text !== this.text) return false;

    if (this.checked !== text) this.show(remarks);
    this.checked = text;
    this.lines = lines;
    this.markCurrentLine();
    return lines.length > 0 || remarks.every(({ kind }) => kind !== "error");
  }

  /**
   * @param {Remark[]} remarks
   * @param {string | import("lit").TemplateResult} [statusMessage]
   */
  show(remarks, statusMessage = "") {
    this.remarks = remarks;
    this.statusMessage = statusMessage;
    if (this.view) mark(this.view, remarks);
  }

  /**
   * Plays the text from the start, or from the given line.
   * @param {number} [from]
   */
  run(from) {
    // The page's navigation starts at the press, so that the check can't make it overtake a later one.
    this.bubble("write", this.accept(from));
  }

  /**
   * Checks the text, and marks it as played. Resolves to null if it has an error.
   * @param {number} [from]
   */
  async accept(from) {
    const { text } = this;
    this.checked = undefined;
    if (!(await this.check())) {
      if (this.remarks[0]) this.goTo(this.remarks[0]);
      return null;
    }

    const scriptLine = from === undefined ? -1 : this.lines.findIndex((line) => line >= from);
    this.taken = text;
    this.played = text;
    this.newest = null;
    if (drafts.heldText() === text) drafts.hold("");
    this.verify(text);
    return { text, line: scriptLine < 0 ? null : scriptLine };
  }

  /** @param {string} text */
  async verify(text) {
    const { remarks, stuck, hasExpectations } = await this.author.do("verify", text);
    const meetsExpectations = remarks.every(({ kind }) => kind === "hint") && hasExpectations;
    const statusMessage = meetsExpectations ? "All expectations are met." : "";
    if (text === this.text) this.show(remarks, stuck ?? statusMessage);
  }

  /** @param {Remark} remark */
  goTo(remark) {
    const { from, to } = rangeOf(this.text, remark);
    this.view?.dispatch({ selection: { anchor: from, head: to }, scrollIntoView: true });
    this.view?.focus();
  }

  /**
   * Takes a dropped file only once, or it would replace the author's edits whenever this tab is reopened.
   * @param {TextOrigin} origin
   */
  receiveDropped(origin) {
    const text = origin.dropped?.text ?? "";
    origin.dropped = null;
    this.receive(text);
    if (this.text === this.openedText) this.accept();
    else this.run();
  }

  /**
   * Shows a file or a draft until it's run. A file only gets a draft once it's edited.
   * @param {string} text
   */
  receive(text) {
    this.setText(text);
    drafts.hold(this.text);
    this.listSetAside();
  }

  /** Saves the text in the editor as it is, even if it has errors. */
  async save() {
    const { text } = this;
    this.bubble("savetext", { text, title: await this.titleOf(text) });
  }

  /** @param {KeyboardEvent} event */
  onKey = (event) => {
    const { ctrlKey, metaKey, altKey, shiftKey, repeat } = event;
    if (!(ctrlKey || metaKey) || altKey || shiftKey || keyOf(event).toLowerCase() !== "s") return;

    event.preventDefault();
    if (!repeat) this.save();
  };

  /** @param {Event} event */
  async onFile({ target }) {
    const field = /** @type {HTMLInputElement} */ (target);
    const [file] = field.files ?? [];
    try {
      if (!file) return;
      this.receive(await readScenario(file));
      this.run();
    } catch (error) {
      this.show([], errorMessage(error));
    }
    field.value = "";
  }

  render() {
    const choose = () => /** @type {HTMLElement} */ (this.renderRoot.querySelector("input")).click();
    // A hint mustn't hide the reason why the scenario doesn't pass.
    const remark = this.remarks.find(({ kind }) => kind !== "hint") ?? this.remarks[0];
    const actions = { bringBack: this.bringBack.bind(this), discard: this.discard.bind(this) };

    return html`
      <div class="row buttons">
        <div class="row">
          <button class="first" title="Ctrl+Enter" @click=${() => this.run()}>Run</button>
          <button class="from" @click=${() => this.run(this.line)}>Run from line ${this.line}</button>
        </div>
        <div class="row">
          <button @click=${choose}>Open a file…</button>
          <button title="Ctrl+S" @click=${() => this.save()}>Save as a file</button>
        </div>
        <input type="file" hidden accept=".scenario,.txt,text/plain" aria-label="Scenario file"
          @change=${this.onFile}>
      </div>
      ${drafts.isUnsaved() ? html`<p class="behind">${NOT_STORED}</p>` : nothing}
      ${this.newest === null ? nothing : this.renderMismatch()}
      ${this.setAside.length === 0 ? nothing : renderSetAside(this.setAside, actions)}
      <div class="code" translate="no" @keydown=${stopKeysExceptEscape}></div>
      <div class="said" role="status">${remark ? this.renderRemark(remark) : this.statusMessage}</div>`;
  }

  renderMismatch() {
    return html`
      <p class="behind">
        This text doesn't match the run on screen.
        <button @click=${() => this.showRunText()}>Show that run's text</button>
      </p>`;
  }

  /** @param {Remark} remark */
  renderRemark(remark) {
    const more = this.remarks.length - 1;
    return html`
      <button class=${remark.kind} @click=${() => this.goTo(remark)}>
        <span class="line">Line ${remark.line}</span>: ${remark.text}
      </button>
      ${more ? `(and ${more} more)` : nothing}`;
  }
}

define("playground-text", TextEditor);
