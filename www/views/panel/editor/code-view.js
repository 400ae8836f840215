// The scenario editor's text area: CodeMirror, with highlighting and with completions from the engine.

import { autocompletion, completionKeymap } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, invertedEffects, isolateHistory } from "@codemirror/commands";
import { lintKeymap, setDiagnostics } from "@codemirror/lint";
import { EditorState, Prec, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, keymap, lineNumbers, MatchDecorator, ViewPlugin } from "@codemirror/view";
import { IN_WORD } from "../../../ui/letters.js";
import { difference, rangeOf } from "./positions.js";

/** @import { CompletionContext, CompletionResult } from "@codemirror/autocomplete" */
/** @import { Remark } from "../../../engine/types" */

/**
 * How the user has changed the text: by an ordinary `edit`, by the `replacement` of most of it in one step, or by the
 * `reversal` of a change that the page made.
 * @typedef {"edit" | "replacement" | "reversal"} Change
 */

/** @typedef {{ word: string, what: string }} Offer */

/** Matches a line's first word, a quoted string or a comment. */
const PARTS = /^[ \t]*(?:([a-z][\w-]*)|(?:#|\/\/).*)|"(?:[^"\\\n]|\\.)*"?|(?<=\s)#(?!\d).*/gm;
const WORD = Decoration.mark({ class: "word" });
const COMMENT = Decoration.mark({ class: "comment" });

const parts = new MatchDecorator({
  regexp: PARTS,
  decoration: ([part, word]) => (word ? WORD : part.startsWith('"') ? null : COMMENT),
});
const colours = ViewPlugin.define(
  (view) => ({
    marks: parts.createDeco(view),
    update(update) {
      this.marks = parts.updateDeco(update, this.marks);
    },
  }),
  { decorations: ({ marks }) => marks },
);

/**
 * Sets the line that the run has reached, counting from 1, or 0 for none.
 * @type {import("@codemirror/state").StateEffectType<number>}
 */
const setCurrentLine = StateEffect.define();
const HERE = Decoration.line({ class: "here" });
const here = StateField.define({
  create: () => Decoration.none,
  update(marks, { effects, changes, newDoc }) {
    const line = effects.findLast((effect) => effect.is(setCurrentLine))?.value;
    if (line === undefined) return marks.map(changes);
    return line > 0 && line <= newDoc.lines
      ? Decoration.set(HERE.range(newDoc.line(line).from))
      : Decoration.none;
  },
  provide: (field) => EditorView.decorations.from(field),
});

/**
 * The diagnostic severity for each kind of remark.
 * @type {Record<Remark["kind"], "error" | "warning" | "info">}
 */
const SEVERITY = { error: "error", failure: "warning", unknown: "warning", hint: "info" };

/** Marks the changes that the page makes, as opposed to the user's edits. */
const byPage = StateEffect.define();
/** @param {import("@codemirror/state").Transaction} transaction */
const marksOfPage = ({ effects }) => effects.filter((effect) => effect.is(byPage));

/** Removing fewer characters than this is an ordinary edit, however short the text is. */
const MIN_REPLACED = 10;

/**
 * Returns how the user has changed the text, or null if they haven't.
 * @param {import("@codemirror/view").ViewUpdate} update
 * @returns {Change | null}
 */
function changeIn({ docChanged, transactions, changes, startState }) {
  if (!docChanged) return null;
  if (transactions.flatMap(marksOfPage).length > 0)
    return transactions.some((one) => one.isUserEvent("undo") || one.isUserEvent("redo")) ? "reversal" : null;

  let removed = 0;
  changes.iterChangedRanges((from, to) => (removed += to - from));
  return removed >= Math.max(MIN_REPLACED, startState.doc.length / 2) ? "replacement" : "edit";
}

/**
 * Creates the editor.
 * @param {object} options
 * @param {ShadowRoot} options.root
 * @param {Element} options.parent
 * @param {() => void} options.onchange
 * @param {(before: string, change: Change) => void} options.onedit called when the user has changed the text
 * @param {() => void} options.onrun called when the user presses Ctrl+Enter
 * @param {(text: string) => Promise<Offer[]>} options.offers returns the words that could follow the given
 *   text
 */
export function codeView({ root, parent, onchange, onedit, onrun, offers }) {
  const run = () => {
    onrun();
    return true;
  };

  return new EditorView({
    root,
    parent,
    state: EditorState.create({
      extensions: [
        history(),
        invertedEffects.of(marksOfPage),
        lineNumbers(),
        colours,
        here,
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({ "aria-label": "Scenario text", spellcheck: "false" }),
        EditorState.languageData.of(() => [{ commentTokens: { line: "#" } }]),
        EditorView.updateListener.of((update) => {
          const change = changeIn(update);
          if (change) onedit(update.startState.doc.toString(), change);
          if (update.docChanged || update.selectionSet) onchange();
        }),
        autocompletion({ override: [(context) => complete(context, offers)], icons: false }),
        Prec.highest(keymap.of([{ key: "Mod-Enter", run }])),
        keymap.of([...completionKeymap, ...lintKeymap, ...historyKeymap, ...defaultKeymap]),
      ],
    }),
  });
}

/**
 * Suggests the words that the parser would accept at the cursor, once the user has started a word.
 * @param {CompletionContext} context
 * @param {(text: string) => Promise<Offer[]>} offers
 * @returns {Promise<CompletionResult | null>}
 */
async function complete(context, offers) {
  const { pos, state, explicit } = context;
  const begun = context.matchBefore(new RegExp(`(?:${IN_WORD}|-)*$`, "u"))?.text ?? "";
  const follows = context.matchBefore(/[ .({]/) !== null && !context.matchBefore(/^ +/);
  if (!explicit && !begun && !follows) return null;

  const known = await offers(state.sliceDoc(0, pos));
  const isWhole = !explicit && known.some(({ word }) => word === begun);
  if (known.length === 0 || isWhole) return null; // so that Enter starts a new line

  return {
    from: pos - begun.length,
    // keep the engine's order
    options: known.map(({ word, what }, n) => ({ label: word, detail: what, boost: -n })),
  };
}

/**
 * Shows remarks as diagnostics.
 * @param {EditorView} view
 * @param {Remark[]} remarks
 */
export function mark(view, remarks) {
  const text = view.state.doc.toString();
  const diagnostics = remarks.map((remark) => ({
    ...rangeOf(text, remark),
    severity: SEVERITY[remark.kind],
    message: remark.text,
  }));
  view.dispatch(setDiagnostics(view.state, diagnostics));
}

/**
 * Highlights the line that the run has reached.
 * @param {EditorView} view
 * @param {number} line counting from 1, or 0 for none
 */
export function markHere(view, line) {
  view.dispatch({ effects: setCurrentLine.of(line) });
}

/**
 * Replaces the editor's text in a single undoable step.
 * @param {EditorView} view
 * @param {string} source it may have any kind of line ending
 */
export function replace(view, source) {
  // The editor counts every line ending as one character.
  const text = view.state.toText(source).toString();
  const before = view.state.doc.toString();
  if (text === before) return;

  const changes = difference(before, text);
  const isNew = changes.from === 0; // show a completely new text from the top
  const anchor = isNew ? 0 : changes.from + changes.insert.trimEnd().length;

  view.dispatch({
    changes,
    selection: { anchor },
    scrollIntoView: true,
    effects: byPage.of(null),
    annotations: isolateHistory.of("full"),
  });
}
