// Lists what may follow a dot in a program.

import { MEMBERS } from "./built-ins.js";
import { Inference } from "./inference.js";
import { parseLoosely } from "./tree.js";

/** @import { Completion } from "@codemirror/autocomplete" */
/** @import { Value, Values } from "./inference.js" */
/** @import { Node } from "./tree.js" */

/** Stands in for the name after the dot. Without one, the parser would take the first word of the next line. */
const PLACEHOLDER = "__member";

/**
 * Returns the members of the expression before a dot.
 * @param {string} source
 * @param {number} from where the member's name starts, or would start
 * @returns {Completion[]}
 */
export function membersAt(source, from) {
  const rest = source.slice(from).replace(/^[\w$]*/, PLACEHOLDER);
  const nodes = parseLoosely(source.slice(0, from) + rest);
  const access = nodes.find((node) => node.name === "PropertyName" && node.from === from)?.parent;
  if (access?.name !== "MemberExpression") return [];

  const [owner] = access.children;
  const values = [...new Inference(nodes[0]).valuesOf(owner)];
  const known = [...values.flatMap(fieldsOf), ...values.flatMap(builtInsOf)];
  const options = known.length > 0 ? known : namesUsedOn(owner, nodes);

  /** @type {Map<string, Completion>} */
  const byLabel = new Map();
  for (const option of options) {
    if (!byLabel.get(option.label)?.detail) byLabel.set(option.label, option);
  }
  byLabel.delete(PLACEHOLDER);
  byLabel.delete("constructor");
  return [...byLabel.values()];
}

/**
 * Returns the members that the program has given a value. Data comes before methods.
 * @param {Value} value
 * @returns {Completion[]}
 */
function fieldsOf({ fields }) {
  return [...fields].map(([label, values]) => {
    const method = [...values].find(({ type }) => type === "function");
    if (!method) return { label, detail: typeOf(values), boost: 2 };

    const parameters = (method.node?.child("ParamList")?.text ?? "").replace(/\s+/g, " ");
    return { label, detail: parameters.startsWith("(") ? parameters : `(${parameters})`, boost: 1 };
  });
}

/**
 * @param {Value} value
 * @returns {Completion[]}
 */
function builtInsOf({ type }) {
  return [...(MEMBERS.get(type) ?? [])].map(([label, { parameters, result }]) =>
    parameters ? { label, detail: parameters } : { label, detail: `: ${result}`, boost: 1 },
  );
}

/**
 * Returns a field's type as an annotation, such as `: number`. It's empty unless there is exactly one.
 * @param {Values} values
 */
function typeOf(values) {
  const [type, ...others] = new Set([...values].map(nameOfType));
  return type && others.length === 0 ? `: ${type}` : "";
}

/** @param {Value} value */
function nameOfType({ type, node }) {
  const className = node?.name === "ClassBody" && node.parent?.child("VariableDefinition")?.text;
  return className || { set: "Set", map: "Map" }[type] || type;
}

/**
 * Returns the names that follow the same expression elsewhere. They are the best guess for a value that comes
 * from nowhere yet, such as the parameter of a function that is never called.
 * @param {Node} owner
 * @param {Node[]} nodes
 * @returns {Completion[]}
 */
function namesUsedOn(owner, nodes) {
  const definition = owner.definition();
  const isSame = (/** @type {Node} */ other) =>
    other.text === owner.text && other.definition() === definition;

  return nodes
    .filter(({ name, children }) => name === "MemberExpression" && isSame(children[0]))
    .flatMap((access) => access.child("PropertyName") ?? [])
    .map(({ text }) => ({ label: text }));
}
