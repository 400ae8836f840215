// Adds what the source reveals to the interpreter's terse error messages. These mistakes are only reported
// when their line runs, because the program may be in a link that has to replay up to there.

import { truncate } from "./format.js";
import { lineOf } from "./syntax.js";

/** @import { Failure } from "./inside/runtime.js" */
/** @import { Syntax } from "./syntax.js" */

/** The API's constants, which look like functions to some. */
const CONSTANTS = ["me", "servers", "others", "majority"];
const MAX_CALLEE_LENGTH = 60;

const NO_CLONE =
  "`structuredClone` isn't available. Messages are copied when they're sent. For other data, use `[...list]`, " +
  "`{ ...object }` or `JSON.parse(JSON.stringify(value))`.";

/**
 * Returns the message to show for a failure.
 * @param {Failure} failure
 * @param {Syntax} syntax
 */
export function adviceFor({ message, line, caller }, syntax) {
  let text = message;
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
