// Adds what the source reveals to the interpreter's terse error messages. These mistakes are only reported
// when their line runs, because the program may be in a link that has to replay up to there.

import { truncate } from "../../ui/format.js";
import { lineOf } from "./syntax.js";

/** @import { Failure } from "./inside/runtime.js" */
/** @import { Syntax } from "./syntax.js" */

/** The API's constants, which look like functions to some. */
const CONSTANTS = ["me", "servers", "others", "majority"];
const MAX_CALLEE_LENGTH = 60;

const NO_CLONE =
  "`structuredClone` isn't available. Messages are copied when they're sent. For other data, use `[...list]`, " +
  "`{ ...object }` or `JSON.parse(JSON.stringify(value))`.";

/** Clearer versions of the interpreter's messages that don't mention `undefined` or `null`. */
const REWORDED = new Map([
  ["cannot convert to object", "A value is undefined or null."],
  ["not an object", "Expected an object. Is the value undefined or null?"],
  ["invalid 'in' operand", "Expected an object after `in`. Is the value undefined or null?"],
]);
const FAILED_ASSIGNMENT = /^(cannot set property|'.*' is read-only|object is not extensible)/;

/**
 * Returns a failure with the line and the message to show.
 * @param {Failure} failure
 * @param {Syntax} syntax
 * @returns {Failure}
 */
export function withAdvice(failure, syntax) {
  const line = FAILED_ASSIGNMENT.test(failure.message) ? assignmentLine(failure.line, syntax) : failure.line;
  return { ...failure, line, message: adviceFor(failure, syntax) };
}

/**
 * Returns the first line of the assignment to a property that covers a line. QuickJS blames the end of its value.
 * @param {number} line
 * @param {Syntax} syntax
 */
function assignmentLine(line, syntax) {
  const innermost = syntax.nodes.find((node) => {
    const setsProperty = node.type === "AssignmentExpression" && node.left.type === "MemberExpression";
    const coversLine = lineOf(node) <= line && line <= (node.loc?.end.line ?? 0);
    return coversLine && (setsProperty || node.type.endsWith("Statement"));
  });
  return innermost?.type === "AssignmentExpression" ? lineOf(innermost) : line;
}

/**
 * @param {Failure} failure
 * @param {Syntax} syntax
 */
function adviceFor({ message, line, caller }, syntax) {
  let text = REWORDED.get(message) ?? message;
  if (/^'?structuredClone'? is not defined$/.test(message)) text = NO_CLONE;
  if (message === "not a function") text = describeCall(line, syntax) ?? message;

  if (!caller) return text;
  return `${text}${/[.?!]$/.test(text) ? "" : "."} This code was called from line ${caller}.`;
}

/**
 * Says which of the calls on a line can have failed.
 * @param {number} line
 * @param {Syntax} syntax
 */
function describeCall(line, syntax) {
  const callees = syntax.nodes.flatMap((node) =>
    node.type === "CallExpression" && lineOf(node) <= line && line <= (node.callee.loc?.end.line ?? 0)
      ? [node.callee]
      : [],
  );
  const constant = CONSTANTS.find((name) => callees.some((callee) => syntax.isBuiltIn(callee, name)));
  if (constant) return `\`${constant}\` is a value, not a function. Write it without \`()\`.`;

  // Any other name that the program doesn't declare is a built-in function.
  const suspects = callees.filter((callee) => callee.type !== "Identifier" || syntax.resolve(callee));
  const texts = suspects.map(({ start, end }) =>
    truncate(syntax.source.slice(start, end), MAX_CALLEE_LENGTH),
  );
  const names = [...new Set(texts)].slice(0, 4).map((text) => `\`${text.replace(/\s+/g, " ")}\``);
  return names.length > 0 ? `${names.join(" or ")} is not a function.` : null;
}
