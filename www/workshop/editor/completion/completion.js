// The editor's completion: the API, the common built-ins, the variables in scope, and members after a dot.

import { autocompletion } from "@codemirror/autocomplete";
import { localCompletionSource } from "@codemirror/lang-javascript";
import { syntaxTree } from "@codemirror/language";
import { API } from "../../program/api.js";
import { NAMESPACES } from "./built-ins.js";
import { membersAt } from "./members.js";

/** @import { Completion, CompletionContext } from "@codemirror/autocomplete" */

const WORD = /^[\w$]*$/;
/** The syntax nodes in which a member is being typed. */
const AFTER_DOT = [".", "?.", "PropertyName"];
/** The other syntax nodes in which a global name makes no sense. */
const NOT_CODE = ["String", "TemplateString", "RegExp", "LineComment", "BlockComment", "VariableDefinition"];

/** @type {Completion[]} */
const GLOBALS = [
  ...API.map(({ name, signature, summary }) => ({
    label: name,
    detail: signature.slice(name.length),
    info: summary.replaceAll("`", ""),
  })),
  ...[...NAMESPACES, "Map", "Set"].map((label) => ({ label, boost: -1 })),
];

/** @param {CompletionContext} context */
function completeName(context) {
  const { state, pos, explicit } = context;
  const { name } = syntaxTree(state).resolveInner(pos, -1);
  if (NOT_CODE.includes(name)) return null;

  const from = context.matchBefore(/[\w$]+/)?.from ?? pos;
  if (AFTER_DOT.includes(name))
    return { from, options: membersAt(state.doc.toString(), from), validFor: WORD };
  return from < pos || explicit ? { from, options: GLOBALS, validFor: WORD } : null;
}

export const completion = autocompletion({ override: [completeName, localCompletionSource], icons: false });
