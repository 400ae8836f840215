// Turns a checked program into the code that the interpreter runs. The code gives the runtime access to the
// top-level variables, and calls hooks whose names start with `$$` (see `hooks` in inside/runtime.js). Every
// line keeps its number, so stack traces refer to the user's source.

import { API } from "./api.js";
import { LIMITS } from "./limits.js";
import { assignedBy, isFunction, lineOf } from "./syntax.js";

/** @import { AnyNode } from "acorn" */
/** @import { Syntax, Variable } from "./syntax.js" */

/**
 * What the runtime needs to know about a program's source.
 * @typedef {object} Outline
 * @property {Record<string, number>} lines The line that declares each top-level variable.
 * @property {string} diskName The variable that holds the disk.
 * @property {boolean} hasPrototypes Whether the program may create objects other than plain ones and arrays.
 * @property {boolean} isResumable Whether the program's state behaves exactly like a saved copy of it.
 */

const HOOKS = ["stop", "watch", "keep", "touch", "thrown", "caught", "at", "enter", "fields", "parameter"];

/**
 * How far each construct may overdraw the fuel. An endless `while` loop usually contains shorter loops and
 * calls, and the error should point at the `while`.
 * @type {Record<string, number>}
 */
const LOOP_OVERDRAFT = {
  WhileStatement: 0,
  DoWhileStatement: 0,
  ForStatement: 1_000,
  ForInStatement: 2_000,
  ForOfStatement: 2_000,
};
const CALL_OVERDRAFT = 3_000;

/** These lock an object, or create properties that aren't saved. */
const LOSSY_BUILT_INS = ["freeze", "seal", "preventExtensions", "Symbol", "match", "matchAll", "exec"];

/** Text to insert into a source. Inner ranges must be wrapped before outer ones. */
class Insertions {
  /** @type {Map<number, string>} */
  #opening = new Map();
  /** @type {Map<number, string>} */
  #closing = new Map();

  /**
   * @param {{ start: number, end: number }} range
   * @param {string} before
   * @param {string} [after]
   */
  wrap({ start, end }, before, after = "") {
    // The space separates the text from a keyword, as in `throw"x"`.
    this.#opening.set(start, ` ${before}${this.#opening.get(start) ?? ""}${start === end ? after : ""}`);
    if (start < end) this.#closing.set(end, (this.#closing.get(end) ?? "") + after);
  }

  /** @param {string} source */
  applyTo(source) {
    const positions = [...new Set([...this.#opening.keys(), ...this.#closing.keys()])].sort((a, b) => a - b);
    const pieces = positions.map(
      (at, i) =>
        source.slice(positions[i - 1] ?? 0, at) +
        (this.#closing.get(at) ?? "") +
        (this.#opening.get(at) ?? ""),
    );
    return pieces.join("") + source.slice(positions.at(-1) ?? 0);
  }
}

/**
 * Returns a JavaScript expression whose value is a `Loader` (see inside/runtime.js).
 * @param {Syntax} syntax
 * @param {boolean} isTraced Whether every statement reports its line.
 */
export function instrument(syntax, isTraced) {
  const insertions = new Insertions();
  const captures = syntax.captures();
  const assigned = new Set(syntax.nodes.flatMap(assignedBy));

  for (const node of syntax.nodes) {
    if (node.type === "MemberExpression" && assigned.has(node) && node.object.type !== "Super") {
      insertions.wrap(node.object, "$$touch(", ")");
    }
    if (isTraced && !assigned.has(/** @type {*} */ (node))) traceFields(node, syntax, insertions);
    guard(node, syntax, insertions);
    markLine(node, syntax, insertions);
    if (isTraced) trace(node, syntax, insertions);
    watch(node, syntax, captures, insertions);
  }

  const names = (/** @type {Variable[]} */ variables) => variables.map(({ name }) => name);
  const disks = syntax.globals.filter(({ value }) => syntax.isDisk(value));
  const fixed = syntax.globals.filter((variable) => isFixed(variable, syntax));
  const state = names(
    syntax.globals.filter((variable) => !disks.includes(variable) && !fixed.includes(variable)),
  );
  const assignments = [
    ...state.map((name) => `${name}=$$memory.${name}`),
    ...names(disks).map((name) => `${name}=$$disk`),
  ];
  const hooks = HOOKS.map((name) => `${name}: $$${name}`);
  const api = API.map(({ name }) => name.split(".")[0]);
  const getters = names(fixed).map((name) => `["${name}", () => ${name}]`);
  const saved = [...state, "$store: $$store", "$applied: $$applied"];

  // Only arrow functions surround the program, so it can't reach them through `this` or `arguments`. No line break
  // comes before it, so that its lines keep their numbers.
  return [
    "($$hooks) => {",
    '  "use strict";',
    `  const { ${hooks} } = $$hooks;`,
    "  let $$fuel = 0, $$isBooting = false;",
    "  return {",
    `    begin: (isBooting) => { $$fuel = ${LIMITS.fuel}; $$isBooting = isBooting; },`,
    "    boot: ($$api, $$declare) => {",
    `      const { ${api} } = $$api;`,
    "      return (() => {",
    `        $$declare([${getters}]);`,
    `        ${insertions.applyTo(withoutConstants(syntax))}\n;`,
    "        return {",
    `          save: ($$store, $$applied) => ({ ${saved} }),`,
    `          load: ($$memory, $$disk) => { ${assignments.join(";")} },`,
    "        };",
    "      })();",
    "    },",
    "  };",
    "}",
  ].join("");
}

/**
 * @param {Syntax} syntax
 * @returns {Outline}
 */
export function outline(syntax) {
  const disk = syntax.nodes.find((node) => syntax.isDisk(node));
  const diskName = syntax.globals.find(({ value }) => value === disk)?.name ?? "disk";
  const lines = Object.fromEntries(syntax.globals.map(({ name, id }) => [name, lineOf(id)]));
  if (disk) lines[diskName] = lineOf(disk);

  // The binary format rejects a Set or a Map, but it would silently drop an object's prototype.
  const hasPrototypes = syntax.nodes.some((node) => {
    if (node.type === "NewExpression")
      return node.callee.type !== "Identifier" || !!syntax.resolve(node.callee);
    if (node.type === "Property")
      return syntax.source.slice(node.key.start, node.key.end).includes("__proto__");
    const property = node.type === "MemberExpression" && "name" in node.property ? node.property.name : "";
    return property === "create" || property === "groupBy";
  });

  const isResumable = !syntax.nodes.some((node) => isLostInSaving(node, syntax));
  return { lines, diskName, hasPrototypes, isResumable };
}

/**
 * Whether a node can put something into the state that saving would lose, such as a symbol key or the fact
 * that an object is frozen.
 * @param {AnyNode} node
 * @param {Syntax} syntax
 */
function isLostInSaving(node, syntax) {
  if (node.type === "TaggedTemplateExpression") return true;
  const named = node.type === "MemberExpression" ? node.property : node;
  if (named.type === "Identifier" && LOSSY_BUILT_INS.includes(named.name)) return true;
  if (!syntax.isBuiltIn(node, "servers") && !syntax.isBuiltIn(node, "others")) return false;

  // These two arrays are frozen. Reading or copying them is harmless.
  const parent = syntax.parents.get(node);
  if (parent?.type === "NewExpression") return !syntax.isBuiltIn(parent.callee, "Set");
  return !/^(MemberExpression|ForOfStatement|SpreadElement)$/.test(parent?.type ?? "");
}

/**
 * Whether a top-level variable is the same after every boot and never changes, so that it needn't be saved.
 * Constants with lower-case names are saved anyway, because the picture may read them.
 * @param {Variable} variable
 * @param {Syntax} syntax
 */
function isFixed({ name, kind, value, writes }, syntax) {
  if (!value || writes.length > 0) return false;
  if (isFunction(value) || value.type.startsWith("Class")) return true;
  if (kind !== "const") return false;
  if (value.type === "MemberExpression") return syntax.isBuiltIn(value.object, "console");
  return value.type === "Literal" && !("regex" in value) && name === name.toUpperCase();
}

/**
 * Returns the source with `let` for every top-level `const`, so that the runtime can restore the variables.
 * @param {Syntax} syntax
 */
function withoutConstants({ source, root }) {
  let text = source;
  for (const node of root.body) {
    if (node.type !== "VariableDeclaration" || node.kind !== "const") continue;
    text = `${text.slice(0, node.start)}let  ${text.slice(node.start + "const".length)}`;
  }
  return text;
}

/**
 * Returns the range between a block's braces.
 * @param {AnyNode} block
 */
const inside = (block) => ({ start: block.start + 1, end: block.end - 1 });

/**
 * Makes loops and calls use fuel, and reports exceptions.
 * @param {AnyNode} node
 * @param {Syntax} syntax
 * @param {Insertions} insertions
 */
function guard(node, syntax, insertions) {
  const burn = (/** @type {number} */ overdraft) => `--$$fuel<${-overdraft}&&$$stop(${lineOf(node)})`;
  if (isFunction(node)) {
    if (node.expression) insertions.wrap(node.body, `(${burn(CALL_OVERDRAFT)},`, ")");
    else insertions.wrap(inside(node.body), `${burn(CALL_OVERDRAFT)};`);
  } else if (node.type in LOOP_OVERDRAFT && "body" in node) {
    insertions.wrap(/** @type {AnyNode} */ (node.body), `{${burn(LOOP_OVERDRAFT[node.type])};`, "}");
  } else if (node.type === "ThrowStatement") {
    insertions.wrap(node.argument, `$$thrown(${lineOf(node)},(`, "))");
  } else if (node.type === "TryStatement") {
    insertions.wrap(node.block, "{try", "catch($$error){throw $$caught($$error)}}");
  } else if (node.type === "UnaryExpression" && syntax.source.startsWith("<!--", node.start - 1)) {
    // QuickJS would read this as the start of an HTML comment.
    insertions.wrap(node, "");
  }
}

/**
 * Reads a name, to no effect, before destructuring or before iterating over a literal. QuickJS blames their
 * failures on the last name that it read, which may be in the previous statement.
 * @param {AnyNode} node
 * @param {Syntax} syntax
 * @param {Insertions} insertions
 */
function markLine(node, syntax, insertions) {
  if (node.type === "VariableDeclarator" && node.init && node.id.type.endsWith("Pattern")) {
    insertions.wrap(node, "{}=$$stop,");
  }

  const parent = syntax.parents.get(node)?.type ?? "";
  const destructures = node.type === "AssignmentExpression" && node.left.type.endsWith("Pattern");
  const isIterated = /^(Literal|ObjectExpression)$/.test(node.type) && /^(ForOf|Spread)/.test(parent);
  if ((destructures && parent !== "ExpressionStatement") || isIterated)
    insertions.wrap(node, "($$stop,", ")");
}

/**
 * Reports the fields that are read from a variable, in case it holds the message.
 * @param {AnyNode} node
 * @param {Syntax} syntax
 * @param {Insertions} insertions
 */
function traceFields(node, syntax, insertions) {
  const report = (/** @type {AnyNode} */ object, /** @type {string[]} */ names) => {
    // Only a variable can be wrapped without changing what `new` and `?.` apply to.
    if (object.type !== "Identifier" || !syntax.resolve(object) || names.length === 0) return;
    insertions.wrap(object, "$$fields(", `,${lineOf(object)},${JSON.stringify(names)})`);
  };

  if (node.type === "VariableDeclarator" && node.init) report(node.init, requiredNames(node.id));
  if (node.type !== "MemberExpression" || node.computed || node.property.type !== "Identifier") return;

  const isConstructor = syntax
    .ancestors(node)
    .some((above) => above.type === "NewExpression" && above.callee.start === node.start);
  if (!isConstructor) report(node.object, [node.property.name]);
}

/**
 * Returns the fields that an object pattern reads and has no default for.
 * @param {AnyNode | undefined} pattern
 */
function requiredNames(pattern) {
  const parts = pattern?.type === "ObjectPattern" ? pattern.properties : [];
  return parts.flatMap((part) =>
    part.type === "Property" &&
    !part.computed &&
    part.key.type === "Identifier" &&
    part.value.type !== "AssignmentPattern"
      ? [part.key.name]
      : [],
  );
}

/**
 * Reports each statement's line, and the return to the caller's line after a call.
 * @param {AnyNode} node
 * @param {Syntax} syntax
 * @param {Insertions} insertions
 */
function trace(node, syntax, insertions) {
  if (isFunction(node)) {
    const names = requiredNames(node.params[0]);
    const check = names.length > 0 ? `$$parameter($$caller,${lineOf(node)},${JSON.stringify(names)});` : "";
    const enter = `const $$caller=$$enter();${check}try{`;
    const leave = "}finally{$$at($$caller)}";
    if (node.expression)
      insertions.wrap(node.body, `{${enter}$$at(${lineOf(node.body)});return`, `${leave}}`);
    else insertions.wrap(inside(node.body), enter, leave);
    return;
  }

  const parent = syntax.parents.get(node);
  const isStatement = /^(?!Block|Empty)\w+Statement$|^VariableDeclaration$/.test(node.type);
  if (!isStatement || !parent || parent.type === "LabeledStatement") return;
  if (parent.type.startsWith("For") && "body" in parent && parent.body !== node) return;

  const isInList = /^(Program|BlockStatement|StaticBlock|SwitchCase)$/.test(parent.type);
  const report = `$$at(${lineOf(node)});`;
  insertions.wrap(node, isInList ? report : `{${report}`, isInList ? "" : "}");
}

/**
 * Reports the local variables that closures capture while the top level runs, because they outlive the event.
 * @param {AnyNode} node
 * @param {Syntax} syntax
 * @param {Map<AnyNode, Map<string, number>>} captures
 * @param {Insertions} insertions
 */
function watch(node, syntax, captures, insertions) {
  const parent = syntax.parents.get(node);
  const isMethod = parent?.type === "MethodDefinition" || (parent?.type === "Property" && parent.method);
  if (isMethod && parent.value === node) return;

  // A method or a hoisted function can't be wrapped, so its object or block reports for it.
  /** @type {AnyNode[]} */
  let closures = node.type === "FunctionDeclaration" ? [] : [node];
  if (node.type === "ObjectExpression") {
    closures = node.properties.flatMap((part) =>
      part.type === "Property" && part.method ? [part.value] : [],
    );
  } else if (node.type === "BlockStatement" || node.type === "StaticBlock") {
    closures = node.body.filter(({ type }) => type === "FunctionDeclaration");
  }

  const captured = new Map(closures.flatMap((closure) => [...(captures.get(closure) ?? [])]));
  if (node.type === "ClassDeclaration" && node.id && parent !== syntax.root) {
    captured.set(node.id.name, lineOf(node));
  }
  // Methods can reach their class through `super`, even if nothing else refers to it.
  if (node.type === "ClassExpression") insertions.wrap(node, `($$keep(${lineOf(node)},`, "))");
  if (captured.size === 0) return;

  const calls = [...captured].map(([name, line]) => `$$watch("${name}",${line},()=>${name})`);
  const report = `$$isBooting&&(${calls})`;
  if (node.type.endsWith("Expression")) {
    insertions.wrap(node, `(${report},`, ")");
  } else if (node.type === "ClassDeclaration") {
    insertions.wrap(node, `;${report};`);
  } else if ("body" in node && Array.isArray(node.body)) {
    insertions.wrap(node.body[0], `${report};`);
  }
}
