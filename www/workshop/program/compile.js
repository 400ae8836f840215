// Checks a program without running it. Besides syntax errors, this finds valid JavaScript that can't work in
// a deterministic simulator, or whose state couldn't be saved between events, and says what to write instead.

import { LIMITS } from "./limits.js";
import { ProgramError } from "./mistake.js";
import { isFunction, lineOf, Syntax } from "./syntax.js";

/** @import { AnyNode, Identifier } from "acorn" */
/** @import { Mistake } from "./types" */

const MAX_MISTAKES = 20;
/** A character that has no glyph, such as a zero-width space, at the start of a string. */
const INVISIBLE = /^[\p{Cc}\p{Cf}\p{Default_Ignorable_Code_Point}]/u;

const USE_TIMER = "Use setTimer(name, ms) and onTimer(name, handler) instead.";
const USE_HANDLER = "Send a message, and handle the reply with on(kind, handler).";
const ONE_FILE = "A program is a single file, and the API is already in scope.";
const NO_TYPES =
  "Type annotations and declarations are TypeScript, not JavaScript, so remove any that are here.";

const FENCE = /^[ \t]*```/m;
/** Matches TypeScript from the position of a syntax error on, and at the start of its line. */
const TYPE_ANNOTATION = /^(\??:\s*[A-Za-z{[(]|as\s+\w)/;
const TYPE_DECLARATION = /^\s*(interface|enum|type)\s+\w/;

/** The advice for each global that other JavaScript environments have, but programs don't. */
const UNAVAILABLE = new Map(
  [
    ["setTimeout setInterval setImmediate queueMicrotask", USE_TIMER],
    ["clearTimeout clearInterval", "Use cancelTimer(name) instead."],
    ["Date performance", `Servers don't have a clock. ${USE_TIMER}`],
    ["Promise Worker", USE_HANDLER],
    ["require module exports", ONE_FILE],
    ["fetch XMLHttpRequest WebSocket", "Use send(to, kind, message) to reach another server."],
    ["localStorage sessionStorage", "Use persistent({ … }) for data that must survive a crash."],
    ["process window document alert", "A program can only use the API. Use console.log for output."],
    ["crypto", "For a unique ID, combine `me` with a counter on the disk."],
    ["WeakMap WeakSet WeakRef", "Use a Map or a Set instead."],
    ["eval Function Proxy Reflect", "Use ordinary functions and objects instead."],
  ].flatMap(([names, advice]) => names.split(" ").map((name) => [name, advice])),
);

/**
 * Returns the mistakes that can be found without running a program, in source order.
 * @param {string} source
 * @returns {Mistake[]}
 */
export function checkSyntax(source) {
  return analyse(source).mistakes;
}

/**
 * Parses and checks a program. Throws its first mistake as a `ProgramError`.
 * @param {string} source
 */
export function compile(source) {
  const { syntax, mistakes } = analyse(source);
  if (syntax && mistakes.length === 0) return syntax;
  throw new ProgramError(mistakes[0]);
}

/**
 * @param {string} source
 * @returns {{ syntax?: Syntax, mistakes: Mistake[] }}
 */
function analyse(source) {
  const text = source
    .replace(/^\uFEFF/, "")
    .replace(/^#!/, "//")
    .replace(/\r\n?/g, "\n");

  if (text.length > LIMITS.source) {
    const message = `The program is longer than ${LIMITS.source.toLocaleString("en")} characters.`;
    return { mistakes: [{ line: 0, column: 0, message }] };
  }
  // A fence around the whole program is valid JavaScript, though not what anyone means.
  if (/^\s*```/.test(text)) return { mistakes: [fenceMistake(text)] };

  let syntax;
  try {
    syntax = new Syntax(text);
  } catch (error) {
    return { mistakes: [syntaxMistake(/** @type {Error} */ (error), text)] };
  }

  const mistakes = [];
  for (const node of syntax.nodes) {
    const message = node.type === "Identifier" ? checkName(node, syntax) : checkFeature(node, syntax);
    if (message) mistakes.push({ line: lineOf(node), column: (node.loc?.start.column ?? -1) + 1, message });
  }

  mistakes.sort((a, b) => a.line - b.line || a.column - b.column);
  return { syntax, mistakes: mistakes.slice(0, MAX_MISTAKES) };
}

/**
 * @param {Error & { pos?: number, loc?: { line: number, column: number } }} error
 * @param {string} text
 * @returns {Mistake}
 */
function syntaxMistake({ message, pos, loc }, text) {
  // Without a position, the parser has run out of stack.
  if (!loc) return { line: 0, column: 0, message: "The program is nested too deeply." };
  if (FENCE.test(text)) return fenceMistake(text);

  const invisible = INVISIBLE.exec(text.slice(pos))?.[0].codePointAt(0);
  if (invisible !== undefined && message.startsWith("Unexpected character")) {
    const code = invisible.toString(16).toUpperCase().padStart(4, "0");
    return {
      line: loc.line,
      column: loc.column + 1,
      message: `Unexpected invisible character (U+${code}). Delete it.`,
    };
  }

  const isAtEnd = pos === text.length && message.startsWith("Unexpected token");
  const line = text.split("\n")[loc.line - 1];
  const isTyped = TYPE_ANNOTATION.test(line.slice(loc.column)) || TYPE_DECLARATION.test(line);
  const reason = `${message.replace(/\.? \(\d+:\d+\)$/, "")}.${isTyped ? ` ${NO_TYPES}` : ""}`;
  return {
    line: loc.line,
    column: loc.column + 1,
    message: isAtEnd ? "Unexpected end of the program. Is a closing bracket missing?" : reason,
  };
}

/**
 * @param {string} text a program with a line that starts a Markdown code block
 * @returns {Mistake}
 */
function fenceMistake(text) {
  const line = text.split("\n").findIndex((one) => FENCE.test(one)) + 1;
  return {
    line,
    column: 1,
    message: "This line is a Markdown code fence. Keep only the code between the fences.",
  };
}

/**
 * Returns what is wrong with a use of a name, if anything.
 * @param {Identifier} id
 * @param {Syntax} syntax
 */
function checkName(id, syntax) {
  const { name } = id;
  if (/^\$(\$|(store|applied|shared|anchors)$)/.test(name)) return `The name \`${name}\` is reserved.`;

  const variable = syntax.resolve(id);
  if (!variable) {
    return UNAVAILABLE.has(name) ? `\`${name}\` isn't available. ${UNAVAILABLE.get(name)}` : undefined;
  }

  if (!variable.writes.includes(id)) return undefined;
  if (syntax.isDisk(variable.value)) {
    return `This wouldn't change the disk. Assign to one of its fields, as in \`${name}.term = 1\`.`;
  }
  return variable.kind === "const"
    ? `\`${name}\` is a constant. Declare it with \`let\` to change it.`
    : undefined;
}

/**
 * Returns the reason why a language feature isn't supported, if it isn't.
 * @param {AnyNode} node
 * @param {Syntax} syntax
 */
function checkFeature(node, syntax) {
  if (/^(Import|Export)\w*(Declaration|Expression)$/.test(node.type)) {
    return `\`import\` and \`export\` aren't available. ${ONE_FILE}`;
  }
  if (("async" in node && node.async) || ("await" in node && node.await) || node.type === "AwaitExpression") {
    return `A handler can't wait, so \`async\` and \`await\` aren't available. ${USE_HANDLER}`;
  }
  if (isFunction(node) && node.generator) return "Generators aren't available. Return an array instead.";
  if ("key" in node && node.key.type === "PrivateIdentifier") {
    return `Private members can't be saved between events. Remove the \`#\` from \`#${node.key.name}\`.`;
  }

  switch (node.type) {
    case "MetaProperty":
      return `\`${node.meta.name}.${node.property.name}\` isn't available.`;
    case "Property":
      return node.kind === "init"
        ? undefined
        : "An object's getters and setters can't be saved between events. Use a method or a class instead.";
    case "Super":
      return isInObjectMethod(node, syntax) ? "`super` is only available in classes." : undefined;
    case "FunctionDeclaration":
      return syntax.parents.get(node)?.type === "SwitchCase"
        ? "Declare this function outside the `switch`, or put braces around the case."
        : undefined;
    case "VariableDeclarator":
      return node.id.type !== "Identifier" && syntax.isDisk(node.init)
        ? "Destructuring copies values off the disk, so changes to them wouldn't survive a crash. Write " +
            "`const disk = persistent({ … })` and use its fields, as in `disk.term`."
        : undefined;
    case "MemberExpression":
      return syntax.isBuiltIn(node.object, "Math") &&
        "name" in node.property &&
        node.property.name === "random"
        ? "Random numbers aren't available, because runs must be repeatable. For a random timeout, use " +
            "setTimer(name, min, max)."
        : undefined;
    default:
      return undefined;
  }
}

/**
 * Whether the innermost method around a node belongs to an object literal.
 * @param {AnyNode} node
 * @param {Syntax} syntax
 */
function isInObjectMethod(node, syntax) {
  const owner = syntax.ancestors(node).find(({ type }) => type === "FunctionExpression");
  return owner !== undefined && syntax.parents.get(owner)?.type === "Property";
}
