// <program-editor> is the code pane. It shows the program with its mistakes, marks what it did in the event
// on screen, and has a strip below the code that describes that event.

import { isolateHistory } from "@codemirror/commands";
import { setDiagnostics } from "@codemirror/lint";
import { EditorView } from "@codemirror/view";
import { icon, iconStyles } from "../../playground/sandbox/icons.js";
import { BaseElement, define, html, keepKey, nothing } from "../../ui/element.js";
import { base, controls } from "../../ui/styles.js";
import { isEqual } from "../../views/draw/equal.js";
import { codeStyles } from "../../views/panel/editor/code-styles.js";
import { difference, rangeOf } from "../../views/panel/editor/positions.js";
import { marksOf, noteFor, shorten } from "./annotations.js";
import { programState, scrollToLine, scrollToMarks, showMarks } from "./code-view.js";
import { editorStyles } from "./editor-styles.js";
import { prose } from "./prose.js";

/** @import { Mistake } from "../program/types" */
/** @import { Annotation } from "./annotations.js" */
/** @import { ShownEvent } from "./shown-event.js" */

/** The longest message that the strip shows in full, in characters. */
const MAX_INPUT = 240;
/** The total length of the notes that the strip repeats in full, which is about one line. */
const MAX_NOTES = 70;

export class ProgramEditor extends BaseElement {
  static properties = {
    mistakes: { attribute: false },
    warnings: { attribute: false },
    deleted: {
      attribute: false,
      hasChanged: (/** @type {unknown} */ now, /** @type {unknown} */ before) => !isEqual(now, before),
    },
    remark: { attribute: false },
    event: { attribute: false },
    label: { attribute: false },
    isTrouble: { attribute: false },
    canStep: { attribute: false },
  };

  static styles = [base, controls, iconStyles, codeStyles, editorStyles];

  view = new EditorView({ root: this.renderRoot });
  measured = /** @type {Element} */ (this);
  /** True if the marks changed while the editor was hidden behind the cluster, as it can be on a phone. */
  isScrollPending = false;

  constructor() {
    super();
    /** @type {Mistake[]} */
    this.mistakes = [];
    /**
     * Likely mistakes that don't stop the program from running.
     * @type {Mistake[]}
     */
    this.warnings = [];
    /**
     * The suggested lines that the user has deleted, which stay visible, struck out.
     * @type {Annotation[]}
     */
    this.deleted = [];
    /** What the mistakes mean for the cluster. */
    this.remark = "";
    /** @type {ShownEvent | null} */
    this.event = null;
    /** The event's name, such as “Event 3 of 8”. */
    this.label = "";
    /** True if the event is the failure or the first sign of it. */
    this.isTrouble = false;
    this.canStep = false;
  }

  /**
   * Shows another program.
   * @param {string} source
   */
  open(source) {
    const handlers = {
      onedit: (/** @type {string} */ text) => this.emit("edit", text),
      onattack: () => this.emit("attack"),
    };
    this.view.setState(programState(source, handlers));
    this.view.setTabFocusMode(true);
    this.view.scrollDOM.scrollTop = 0;
  }

  /**
   * Changes the text on the user's behalf in one undoable step, and scrolls to the change.
   * @param {string} source
   */
  change(source) {
    const { view } = this;
    const changes = difference(view.state.doc.toString(), source);
    const isLong = changes.insert.split("\n").length > 2;
    view.dispatch({
      changes,
      selection: { anchor: changes.from },
      effects: EditorView.scrollIntoView(changes.from, { y: isLong ? "start" : "center" }),
      annotations: isolateHistory.of("full"),
    });
  }

  /**
   * Puts the cursor at a mistake.
   * @param {Mistake} mistake
   */
  goTo(mistake) {
    const { view } = this;
    if (mistake.line > 0) {
      view.dispatch({ selection: { anchor: this.rangeOf(mistake).from } });
      scrollToLine(view, mistake.line);
    }
    view.focus();
  }

  /** @param {Mistake} mistake */
  rangeOf({ line, column }) {
    const text = this.view.state.doc.toString();
    const indent = text.split("\n")[line - 1]?.search(/\S/) ?? 0;
    return rangeOf(text, { line, column: column || Math.max(0, indent) + 1, kind: "error", text: "" });
  }

  /** What the program did in the event. If it ran on several servers, one that threw comes first. */
  get notes() {
    const notes = this.event?.notes ?? [];
    return notes.find(({ error }) => error) ?? notes[0];
  }

  /** @param {import("lit").PropertyValues} changed */
  updated(changed) {
    const { view, mistakes, event } = this;
    if (!["mistakes", "warnings", "event", "deleted"].some((name) => changed.has(name))) return;
    const { lines, annotations } = marksOf(this.notes);
    const located = mistakes.filter(({ line }) => line > 0);
    const errors = located.map((mistake) => noteFor(mistake));
    const others = annotations.filter(({ kind }) => kind !== "error" || errors.length === 0);
    const isMarked = (/** @type {number} */ line) =>
      [...others, ...errors].some((note) => note.line === line && ["warning", "error"].includes(note.kind));
    const warnings = this.warnings
      .filter(({ line }) => !isMarked(line))
      .map((one) => noteFor(one, "warning"));
    showMarks(view, { lines, annotations: [...others, ...errors, ...warnings, ...this.deleted] });
    const severity = /** @type {const} */ ("error");
    const diagnostics = located.map((one) => ({ ...this.rangeOf(one), severity, message: one.message }));
    view.dispatch(setDiagnostics(view.state, diagnostics));
    if (!changed.has("event")) return;
    const isStart = this.notes?.event.type === "start" && !this.notes.error; // it runs the whole file
    // After an edit, the user is looking at the line they changed.
    this.isScrollPending = event !== null && !event.isReplayed && !isStart;
    this.measure();
  }

  measure() {
    if (!this.isScrollPending || this.clientHeight === 0) return;
    this.isScrollPending = false;
    scrollToMarks(this.view, marksOf(this.notes));
  }

  render() {
    const { mistakes, isTrouble, notes } = this;
    return html`
      <slot name="bar"></slot>
      <div class="code" ?data-stepping=${Boolean(notes?.lines.length)} ?data-trouble=${isTrouble} translate="no" @keydown=${keepKey}>${this.view.dom}</div>
      <slot></slot>
      <div class="strip" ?data-trouble=${mistakes.length > 0}>
        <div class="said" role="status" tabindex="0" aria-label="What the program did">${mistakes.length > 0 ? this.renderMistake(mistakes[0]) : this.renderEvent()}</div>
        <div class="steps" ?hidden=${!this.canStep}>
          <button aria-label="Previous event" title="Go back one event (,)" @click=${() => this.emit("step", -1)}>${icon("back")}</button>
          <button aria-label="Next event" title="Run the next event (.)" @click=${() => this.emit("step", 1)}>${icon("step")}</button>
        </div>
      </div>`;
  }

  /** @param {Mistake} mistake */
  renderMistake(mistake) {
    const where = html`<button class="plain red" @click=${() => this.goTo(mistake)}>Line ${mistake.line}</button>: `;
    return html`<p>${mistake.line > 0 ? where : nothing}${prose(mistake.message)}</p><p class="dim">${this.remark}</p>`;
  }

  renderEvent() {
    const { event, notes } = this;
    if (!event && this.warnings.length > 0) return this.renderMistake(this.warnings[0]);
    if (!event) return html`<p class="dim">${this.remark}</p>`;
    const { annotations } = marksOf(notes);
    const isCrowded = annotations.reduce((sum, { text }) => sum + text.length, 0) > MAX_NOTES;
    return html`
      <p><b class=${this.isTrouble ? "red" : ""}>${this.label}:</b> ${event.text}</p>
      <p class="values" translate="no">
        ${notes?.event.type === "message" && notes.event.fields ? html`<span>{ ${shorten(notes.event.fields, MAX_INPUT)} }</span>` : nothing}
        ${annotations.map((annotation) => this.renderAnnotation(annotation, isCrowded))}
      </p>`;
  }

  /**
   * Repeats a note from the code, whose line may be out of view.
   * @param {Annotation} annotation
   * @param {boolean} isCrowded true to only name the variables that changed
   */
  renderAnnotation({ line, kind, text, name = text }, isCrowded) {
    if (line < 1) return html`<span class=${kind}>${text}</span>`;
    return html`<button class=${kind} title="Line ${line}: ${text}" @click=${() => scrollToLine(this.view, line)}>${isCrowded ? name : text}</button>`;
  }
}

define("program-editor", ProgramEditor);
