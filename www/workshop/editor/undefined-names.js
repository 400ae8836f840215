// Finds the names that a program uses but never declares. They only throw when their line runs, which may take a
// rare schedule. They are warnings and not mistakes, because a stored program that has one must still load.

import { API } from "../program/api.js";
import { Syntax } from "../program/syntax.js";

/** @import { AnyNode, Identifier } from "acorn" */
/** @import { Mistake } from "../program/types" */

/** The globals that program/inside/harden.js leaves in the sandbox. A test keeps this copy in sync. */
export const BUILT_INS = `Object Array String Number Boolean BigInt Symbol Math JSON Set Map RegExp globalThis
  undefined NaN Infinity parseInt parseFloat isNaN isFinite encodeURIComponent decodeURIComponent Error RangeError
  ReferenceError SyntaxError TypeError URIError EvalError InternalError`.split(/\s+/);

const GLOBALS = new Set([...API.map(({ name }) => name.split(".")[0]), ...BUILT_INS]);
const MAX_WARNINGS = 50;

/**
 * Returns a warning for each use of an undefined name, in source order.
 * @param {string} source
 * @returns {Mistake[]}
 */
export function findUndefinedNames(source) {
  const syntax = tryParsing(source);
  if (!syntax) return [];

  const names = syntax.nodes.flatMap((node) =>
    node.type === "Identifier" && isUndefined(node, syntax) ? node : [],
  );
  return names
    .sort((a, b) => a.start - b.start)
    .slice(0, MAX_WARNINGS)
    .map((id) => {
      const { line = 0, column = 0 } = id.loc?.start ?? {};
      const suggestion = suggestionFor(id, syntax);
      const question = suggestion ? ` Did you mean \`${suggestion}\`?` : "";
      return { line, column: column + 1, message: `\`${id.name}\` isn't defined.${question}` };
    });
}

/** @param {string} source */
function tryParsing(source) {
  try {
    return new Syntax(source);
  } catch {
    return null; // `checkSyntax` reports the error
  }
}

/**
 * @param {Identifier} id
 * @param {Syntax} syntax
 */
function isUndefined(id, syntax) {
  if (GLOBALS.has(id.name) || syntax.resolve(id)) return false;

  const ancestors = syntax.ancestors(id);
  if (id.name === "arguments") return !ancestors.some(({ type }) => type.startsWith("Function"));

  const user = ancestors.find(({ type }) => type !== "ParenthesizedExpression");
  return !(user?.type === "UnaryExpression" && user.operator === "typeof");
}

/**
 * Returns what an undefined name was probably meant to be: a variable, or a field of `this` or of the disk.
 * @param {Identifier} id
 * @param {Syntax} syntax
 */
function suggestionFor(id, syntax) {
  const ancestors = syntax.ancestors(id);
  const variables = ancestors.flatMap((scope) => [...(syntax.scopes.get(scope)?.keys() ?? [])]);
  const body = ancestors.find((node) => node.type === "ClassBody");

  const disk = syntax.globals.find(({ value }) => syntax.isDisk(value));
  const initial = disk?.value?.type === "CallExpression" ? disk.value.arguments[0] : null;
  const onDisk = initial?.type === "ObjectExpression" ? initial.properties.flatMap(keyOf) : [];

  const candidates = [
    ...[...variables, ...GLOBALS].map((name) => ({ prefix: "", name })),
    ...(body ? membersOf(body, syntax) : []).map((name) => ({ prefix: "this.", name })),
    ...onDisk.map((name) => ({ prefix: `${disk?.name}.`, name })),
  ];
  const best =
    candidates.find(({ name }) => name === id.name) ?? candidates.find(({ name }) => isTypo(id.name, name));
  return best && best.prefix + best.name;
}

/**
 * Returns the names that a class declares, or uses on `this`.
 * @param {import("acorn").ClassBody} body
 * @param {Syntax} syntax
 */
function membersOf(body, syntax) {
  const used = syntax.nodes.flatMap((node) => {
    const isOnThis =
      node.type === "MemberExpression" && node.object.type === "ThisExpression" && !node.computed;
    return isOnThis && "name" in node.property && node.start > body.start && node.end < body.end
      ? node.property.name
      : [];
  });
  return [...body.body.flatMap(keyOf), ...used];
}

/**
 * Returns the name of a property or a class member, if it has a plain one.
 * @param {AnyNode} member
 */
function keyOf(member) {
  return "key" in member && member.key.type === "Identifier" ? [member.key.name] : [];
}

/**
 * True if two names only differ in case, and in one letter that is wrong, missing, extra or swapped with the next.
 * @param {string} typed
 * @param {string} meant
 */
function isTypo(typed, meant) {
  const [a, b] = [typed.toLowerCase(), meant.toLowerCase()];
  if (a === b) return true;
  if (Math.min(a.length, b.length) < 3) return false; // such short names all resemble each other

  let same = 0;
  while (a[same] === b[same]) same += 1;
  const restsMatch = (/** @type {number} */ skipA, /** @type {number} */ skipB) =>
    a.slice(same + skipA) === b.slice(same + skipB);

  const isSwapped = a[same] === b[same + 1] && a[same + 1] === b[same] && restsMatch(2, 2);
  return isSwapped || restsMatch(1, 1) || restsMatch(1, 0) || restsMatch(0, 1);
}
