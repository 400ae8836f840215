// The program editor's text area: CodeMirror with JavaScript highlighting, completion and search, and the marks
// that show what the program did.

import {
  acceptCompletion,
  closeBrackets,
  closeBracketsKeymap,
  completionKeymap,
} from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { javascriptLanguage } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { EditorState, Prec, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, keymap, lineNumbers, WidgetType } from "@codemirror/view";
import { classHighlighter } from "@lezer/highlight";
import { focusOf } from "./annotations.js";
import { completion } from "./completion.js";
import { find } from "./find.js";

/** @import { Text } from "@codemirror/state" */
/** @import { Annotation, Marks } from "./annotations.js" */

/** In an editor narrower than this many pixels, most notes wrap. */
const NARROW = 560;

/** A note at the end of a line. It's always plain text, because it comes from the program. */
class Note extends WidgetType {
  /** @param {Annotation} annotation */
  constructor({ kind, text }) {
    super();
    this.kind = kind;
    this.text = text;
  }

  /** @param {Note} other */
  eq(other) {
    return other.kind === this.kind && other.text === this.text;
  }

  toDOM() {
    const { kind, text } = this;
    const note = Object.assign(document.createElement("span"), { className: `note ${kind}` });
    if (kind !== "deleted") return Object.assign(note, { textContent: text });

    const struck = Object.assign(document.createElement("del"), { textContent: text.trimStart() });
    note.append(text.slice(0, text.search(/\S/)), struck);
    return note;
  }

  ignoreEvent() {
    return false;
  }
}

/** @type {import("@codemirror/state").StateEffectType<Marks>} */
const setMarks = StateEffect.define();
const marks = StateField.define({
  create: () => Decoration.none,
  update(shown, { effects, docChanged, newDoc }) {
    const next = effects.findLast((effect) => effect.is(setMarks))?.value;
    if (next) return decorationsOf(next, newDoc);
    return docChanged ? Decoration.none : shown; // the marks describe the text before the edit
  },
  provide: (field) => EditorView.decorations.from(field),
});

/**
 * @param {Marks} marks
 * @param {Text} doc
 */
function decorationsOf({ lines, annotations }, doc) {
  const exists = (/** @type {number} */ line) => line >= 1 && line <= doc.lines;
  const style = (/** @type {number} */ line, /** @type {string} */ name) =>
    Decoration.line({ class: name }).range(doc.line(line).from);

  const notes = annotations
    .filter(({ line }) => exists(line))
    .flatMap((note) => {
      const widget = Decoration.widget({ widget: new Note(note), side: 1, block: note.kind === "deleted" });
      return [style(note.line, `has-${note.kind}`), widget.range(doc.line(note.line).to)];
    });

  return Decoration.set([...lines.filter(exists).map((line) => style(line, "ran")), ...notes], true);
}

/**
 * Tab indents once the user has started editing. Until then it moves on, so that tabbing through the page
 * doesn't change the program. Escape followed by Tab always leaves.
 */
const tabKey = [
  keymap.of([{ key: "Tab", run: acceptCompletion }, indentWithTab]),
  EditorView.domEventObservers({
    blur: (_, view) => view.setTabFocusMode(true),
    pointerup: (_, view) => view.setTabFocusMode(false),
    beforeinput: (_, view) => view.setTabFocusMode(false),
  }),
];

/**
 * Returns the editor's state for a program, with an empty undo history.
 * @param {string} source
 * @param {{ onupdate: (update: import("@codemirror/view").ViewUpdate) => void, onattack: () => void }} handlers
 */
export function programState(source, { onupdate, onattack }) {
  const attack = () => {
    onattack();
    return true;
  };

  return EditorState.create({
    doc: source,
    extensions: [
      history(),
      lineNumbers(),
      javascriptLanguage,
      syntaxHighlighting(classHighlighter),
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      completion,
      find,
      marks,
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({
        "aria-label": "Program",
        "aria-description": "To leave the editor, press Escape and then Tab.",
        tabindex: "0",
      }),
      EditorView.updateListener.of(onupdate),
      Prec.highest(keymap.of([{ key: "Mod-Enter", run: attack }])),
      keymap.of([...closeBracketsKeymap, ...completionKeymap, ...historyKeymap, ...defaultKeymap]),
      tabKey,
    ],
  });
}

/**
 * @param {EditorView} view
 * @param {Marks} shown
 */
export function showMarks(view, shown) {
  view.dispatch({ effects: setMarks.of(shown) });
}

/**
 * Scrolls to the most important marked lines.
 * @param {EditorView} view
 * @param {Marks} shown
 */
export function scrollToMarks(view, shown) {
  const { doc } = view.state;
  const lineAt = (/** @type {number} */ line) => doc.line(Math.min(line, doc.lines));
  const room = view.scrollDOM.clientHeight;
  const linesPerNote = view.scrollDOM.clientWidth < NARROW ? 1.5 : 0.5;

  // The heights of lines that haven't been drawn are estimates, and don't include their notes.
  const heightOf = (/** @type {number} */ first, /** @type {number} */ last) => {
    const notes = shown.annotations.filter(({ line }) => line >= first && line <= last).length;
    const lines = view.lineBlockAt(lineAt(last).from).bottom - view.lineBlockAt(lineAt(first).from).top;
    return lines + notes * linesPerNote * view.defaultLineHeight;
  };

  const focus = focusOf(shown, (first, last) => first === last || heightOf(first, last) <= 0.92 * room);
  if (!focus) return;

  const [firstLine, lastLine] = focus;
  const yMargin = Math.max(0, (room - heightOf(firstLine, lastLine)) / 2);
  view.dispatch({ effects: EditorView.scrollIntoView(lineAt(firstLine).from, { y: "start", yMargin }) });
}

/**
 * Scrolls a line to the middle of the editor.
 * @param {EditorView} view
 * @param {number} line
 */
export function scrollToLine(view, line) {
  const { doc } = view.state;
  const { from } = doc.line(Math.max(1, Math.min(line, doc.lines)));
  view.dispatch({ effects: EditorView.scrollIntoView(from, { y: "center" }) });
}
