// The editor's completion: the API, the built-in globals, the variables in scope and the program's property names.

import { autocompletion, ifIn } from "@codemirror/autocomplete";
import { completionPath, localCompletionSource } from "@codemirror/lang-javascript";
import { syntaxTree } from "@codemirror/language";
import { API } from "../program/api.js";

/** @import { Completion, CompletionContext } from "@codemirror/autocomplete" */

const WORD = /^[\w$]*$/;

/** @type {Completion[]} */
const GLOBALS = [
  ...API.map(({ name, signature, summary }) => ({
    label: name,
    detail: signature.slice(name.length),
    info: summary.replaceAll("`", ""),
  })),
  ...["Math", "Object", "Array", "Number", "JSON", "console", "Map", "Set"].map((label) => ({
    label,
    boost: -1,
  })),
];

/** The members of the API's objects, by the names that the API gives those objects. */
const MEMBERS = new Map([
  ["command", ["client", "seq", "op", "key", "value", "old"]],
  ["console", ["log", "warn", "error", "assert"]],
]);

/** @param {CompletionContext} context */
function completeGlobal(context) {
  if (completionPath(context)?.path.length !== 0) return null;
  return { from: wordStart(context), options: GLOBALS, validFor: WORD };
}

/** @param {CompletionContext} context */
function completeMember(context) {
  const from = wordStart(context);
  const members = MEMBERS.get(completionPath(context)?.path.at(-1) ?? "");
  // The program's property names may belong to any object, so a dot alone doesn't list them.
  if (!members && from === context.pos && !context.explicit) return null;

  const options = (members ?? propertyNames(context)).map((label) => ({ label }));
  return { from, options, validFor: WORD };
}

/** @param {CompletionContext} context */
function wordStart(context) {
  return context.matchBefore(/[\w$]+/)?.from ?? context.pos;
}

/**
 * Returns the property names that the program uses, apart from the one being typed.
 * @param {CompletionContext} context
 */
function propertyNames({ state, pos }) {
  /** @type {Set<string>} */
  const names = new Set();
  syntaxTree(state).iterate({
    enter({ name, from, to }) {
      const isProperty = name === "PropertyName" || name === "PropertyDefinition";
      if (isProperty && (pos < from || pos > to)) names.add(state.sliceDoc(from, to));
    },
  });
  return [...names];
}

export const completion = autocompletion({
  override: [completeGlobal, ifIn([".", "?.", "PropertyName"], completeMember), localCompletionSource],
  icons: false,
});
