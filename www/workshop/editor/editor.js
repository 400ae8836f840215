// <program-editor> is the code pane. It shows the program with its mistakes, marks what it did in the event
// on screen, and has a strip below the code that describes that event.

import { isolateHistory } from "@codemirror/commands";
import { setDiagnostics } from "@codemirror/lint";
import { openSearchPanel } from "@codemirror/search";
import { EditorView } from "@codemirror/view";
import { renderAnnouncement } from "../../ui/announcement.js";
import { BaseElement, define, html, nothing, stopKeyPropagation } from "../../ui/element.js";
import { truncate } from "../../ui/format.js";
import { icon, iconStyles } from "../../ui/icons.js";
import { base, controls } from "../../ui/styles.js";
import { isEqual } from "../../views/draw/equal.js";
import { codeStyles } from "../../views/panel/editor/code-styles.js";
import { difference, rangeOf } from "../../views/panel/editor/positions.js";
import { marksOf, noteFor } from "./annotations.js";
import { programState, scrollToLine, scrollToMarks, showMarks } from "./code-view.js";
import { editorStyles } from "./editor-styles.js";
import { findStyles } from "./find.js";
import { prose } from "./prose.js";

/** @import { Mistake } from "../program/types" */
/** @import { Annotation } from "./annotations.js" */
/** @import { ShownEvent } from "./shown-event.js" */

/** The longest message that the strip shows in full, in characters. */
const MAX_INPUT = 240;
/** The total length of the notes that the strip repeats in full, which is about one line. */
const MAX_NOTES = 70;
/** How much of an event's output the strip shows, in characters. The console has the rest. */
const MAX_OUTPUT = 60;

/** @type {(now: unknown, before: unknown) => boolean} */
const differs = (now, before) => !isEqual(now, before);

export class ProgramEditor extends BaseElement {
  static properties = {
    mistakes: { attribute: false },
    warnings: { attribute: false, hasChanged: differs },
    deleted: { attribute: false, hasChanged: differs },
    typedAt: { state: true },
    remark: { attribute: false },
    event: { attribute: false },
    label: { attribute: false },
    isTrouble: { attribute: false },
    isClusterSpeaking: { attribute: false },
    canStep: { attribute: false },
  };

  static styles = [base, controls, iconStyles, codeStyles, editorStyles, findStyles];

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
    /** True if the event is the failure itself. */
    this.isTrouble = false;
    this.canStep = false;
    /** True while the cluster plays or steps, and so describes its own events to screen readers. */
    this.isClusterSpeaking = false;
    /** The cursor's offset if the user has just typed there, and otherwise −1. */
    this.typedAt = -1;
  }

  /**
   * Shows another program.
   * @param {string} source
   */
  open(source) {
    const state = programState(source, {
      onupdate: (update) => this.onUpdate(update),
      onattack: () => this.emit("attack"),
    });

    this.typedAt = -1;
    this.view.setState(state);
    this.view.setTabFocusMode(true);
    this.view.scrollDOM.scrollTop = 0;
  }

  /** @param {import("@codemirror/view").ViewUpdate} update */
  onUpdate({ docChanged, selectionSet, focusChanged, transactions, state }) {
    if (docChanged) this.emit("edit", state.doc.toString());
    if (!docChanged && !selectionSet && !focusChanged) return;

    const isTyping = transactions.some((one) => one.isUserEvent("input.type") || one.isUserEvent("delete"));
    this.typedAt = isTyping ? state.selection.main.head : -1;
  }

  /** Opens Find and Replace. */
  find() {
    openSearchPanel(this.view);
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
    const range = rangeOf(text, { line, column: column || Math.max(0, indent) + 1, kind: "error", text: "" });

    // A scenario's words may contain dots and hyphens, but a mistake with a column is about a single name.
    const name = column > 0 ? this.view.state.wordAt(range.from) : null;
    return name?.from === range.from ? { from: name.from, to: name.to } : range;
  }

  /** What the program did in the event. If it ran on several servers, one that threw comes first. */
  get notes() {
    const notes = this.event?.notes ?? [];
    return notes.find(({ error }) => error) ?? notes[0];
  }

  /** The warnings, except for one about a name that the user hasn't finished typing. */
  get shownWarnings() {
    const { warnings, typedAt, view } = this;
    const word = typedAt >= 0 ? view.state.wordAt(typedAt) : null;
    return word ? warnings.filter((one) => one.line < 1 || this.rangeOf(one).from !== word.from) : warnings;
  }

  /** @param {import("lit").PropertyValues} changed */
  updated(changed) {
    const { event, notes } = this;
    const hasStoppedTyping = changed.has("typedAt") && this.typedAt < 0;
    if (hasStoppedTyping || ["mistakes", "warnings", "event", "deleted"].some((name) => changed.has(name))) {
      this.markLines();
      this.underline();
    }
    if (!changed.has("event")) return;

    const isStart = notes?.event.type === "start" && !notes.error; // it runs the whole file
    // After an edit, the user is looking at the line they changed.
    this.isScrollPending = event !== null && !event.isReplayed && !isStart;
    this.measure();
  }

  /** Marks the lines that ran and adds the notes. A line that already has a problem doesn't get another warning. */
  markLines() {
    const { lines, annotations } = marksOf(this.notes);
    const errors = this.mistakes.filter(({ line }) => line > 0).map((mistake) => noteFor(mistake));
    const notes = [...annotations.filter(({ kind }) => kind !== "error" || errors.length === 0), ...errors];

    for (const warning of this.shownWarnings) {
      const isMarked = notes.some(
        ({ line, kind }) => line === warning.line && ["warning", "error"].includes(kind),
      );
      if (!isMarked) notes.push(noteFor(warning, "warning"));
    }

    showMarks(this.view, { lines, annotations: [...notes, ...this.deleted] });
  }

  /** Underlines the mistakes, and the warnings that are about one word. */
  underline() {
    const { view } = this;
    const diagnostics = (/** @type {Mistake[]} */ list, /** @type {"error" | "warning"} */ severity) =>
      list.map((one) => ({ ...this.rangeOf(one), severity, message: one.message.replaceAll("`", "") }));

    const errors = this.mistakes.filter(({ line }) => line > 0);
    const warnings = this.shownWarnings.filter(({ line, column }) => line > 0 && column > 0);
    const all = [...diagnostics(errors, "error"), ...diagnostics(warnings, "warning")];
    view.dispatch(setDiagnostics(view.state, all));
  }

  measure() {
    if (!this.isScrollPending || this.clientHeight === 0) return;
    this.isScrollPending = false;
    scrollToMarks(this.view, marksOf(this.notes));
  }

  /** @returns {import("../../ui/announcement.js").Announcement} */
  get announcement() {
    const { event, label, mistakes, shownWarnings } = this;
    const mistake = mistakes[0] ?? (event ? null : shownWarnings[0]);
    if (mistake)
      return [`${mistake.line > 0 ? `Line ${mistake.line}: ` : ""}${mistake.message.replaceAll("`", "")}`];
    return event && !this.isClusterSpeaking ? [`${label}: ${event.text}`] : [];
  }

  render() {
    const { mistakes, isTrouble, notes } = this;
    const [mistake] = mistakes;

    return html`
      <slot name="bar"></slot>
      <div class="code" translate="no" ?data-stepping=${Boolean(notes?.lines.length)} ?data-trouble=${isTrouble}
        @keydown=${stopKeyPropagation}>${this.view.dom}</div>
      <slot></slot>
      <div class="strip" ?data-trouble=${mistakes.length > 0}>
        <div class="description" role="group" tabindex="0" aria-label="What the program did">
          ${mistake ? this.renderMistake(mistake) : this.renderEvent()}
        </div>
        ${renderAnnouncement(this.announcement, null)}
        <div class="steps" ?hidden=${!this.canStep}>
          <button aria-label="Previous event" title="Go back one event (,)"
            @click=${() => this.emit("step", -1)}>${icon("previous")}</button>
          <button aria-label="Next event" title="Run the next event (.)"
            @click=${() => this.emit("step", 1)}>${icon("next")}</button>
        </div>
      </div>`;
  }

  /**
   * @param {Mistake} mistake
   * @param {"error" | "warning"} [kind]
   */
  renderMistake(mistake, kind = "error") {
    const link = html`<button class="plain ${kind}" @click=${() => this.goTo(mistake)}>Line ${mistake.line}</button>: `;
    return html`
      <p>${mistake.line > 0 ? link : nothing}${prose(mistake.message)}</p>
      <p class="dim">${this.remark}</p>`;
  }

  renderEvent() {
    const { event, notes } = this;
    const [warning] = this.shownWarnings;
    if (!event && warning) return this.renderMistake(warning, "warning");
    if (!event) return html`<p class="dim">${this.remark}</p>`;

    const annotations = marksOf(notes).annotations.filter(({ kind }) => kind !== "output");
    const isCrowded = annotations.reduce((sum, { text }) => sum + text.length, 0) > MAX_NOTES;
    const fields = notes?.event.type === "message" ? notes.event.fields : "";

    return html`
      <p><b class=${this.isTrouble ? "red" : ""}>${this.label}:</b> ${event.text}</p>
      <p class="values" translate="no">
        ${this.renderOutput(event)}
        ${fields ? html`<span>{ ${truncate(fields, MAX_INPUT)} }</span>` : nothing}
        ${annotations.map((annotation) => this.renderAnnotation(annotation, isCrowded))}
      </p>`;
  }

  /**
   * Renders the start of an event's output, as a button that opens the console. It comes before the other notes,
   * because output from a helper function appears beside that function, which is usually out of view.
   * @param {ShownEvent} event
   */
  renderOutput({ notes }) {
    const [first, ...others] = notes.flatMap(({ output }) => output);
    if (!first) return nothing;

    const text = `${truncate(first.text, MAX_OUTPUT)}${others.length > 0 ? ` (+${others.length})` : ""}`;
    return html`<button class="output" title="Open the console" @click=${() => this.emit("console")}>${text}</button>`;
  }

  /**
   * Repeats a note from the code, whose line may be out of view.
   * @param {Annotation} annotation
   * @param {boolean} isCrowded true to only name the variables that changed
   */
  renderAnnotation({ line, kind, text, name = text }, isCrowded) {
    if (line < 1) return html`<span class=${kind}>${text}</span>`;

    return html`
      <button class=${kind} title="Line ${line}: ${text}"
        @click=${() => scrollToLine(this.view, line)}>${isCrowded ? name : text}</button>`;
  }
}

define("program-editor", ProgramEditor);
