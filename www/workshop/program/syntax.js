// Parses a program and resolves its variables. The interpreter saves a server's state between events, so it
// has to know which variables are at the top level, and which ones a closure captures.

import { parse } from "acorn";
import { fullAncestor } from "acorn-walk";

/** @import { AnyNode, Identifier, MemberExpression } from "acorn" */

/**
 * @typedef {object} Variable
 * @property {string} name
 * @property {string} kind One of `var`, `let`, `const`, `function`, `class` and `parameter`.
 * @property {Identifier} id The name in the declaration.
 * @property {AnyNode} scope The node in which the variable is visible.
 * @property {AnyNode | null} value The initial value, unless the declaration destructures it.
 * @property {Identifier[]} writes The assignments to the variable after its declaration.
 */

const SCOPE = /^(Program|BlockStatement|StaticBlock|SwitchStatement|For(In|Of)?Statement)$/;

/** @param {AnyNode} node */
export const lineOf = (node) => node.loc?.start.line ?? 0;

/**
 * @param {AnyNode | undefined} node
 * @returns {node is import("acorn").FunctionDeclaration | import("acorn").FunctionExpression |
 *   import("acorn").ArrowFunctionExpression}
 */
export const isFunction = (node) => node?.type.includes("Function") === true;

/**
 * Returns the variables and properties that a pattern declares or assigns.
 * @param {AnyNode | null | undefined} pattern
 * @returns {(Identifier | MemberExpression)[]}
 */
function targetsOf(pattern) {
  switch (pattern?.type) {
    case "Identifier":
    case "MemberExpression":
      return [pattern];
    case "ArrayPattern":
      return pattern.elements.flatMap(targetsOf);
    case "ObjectPattern":
      return pattern.properties.flatMap((part) => targetsOf(part.type === "Property" ? part.value : part));
    case "AssignmentPattern":
      return targetsOf(pattern.left);
    case "RestElement":
      return targetsOf(pattern.argument);
    case "ParenthesizedExpression":
      return targetsOf(pattern.expression);
    default:
      return [];
  }
}

/**
 * Returns the variables and properties that a node assigns, not counting declarations.
 * @param {AnyNode} node
 */
export function assignedBy(node) {
  if (node.type === "UpdateExpression") return targetsOf(node.argument);
  const assigns =
    node.type === "AssignmentExpression" || node.type === "ForInStatement" || node.type === "ForOfStatement";
  return assigns ? targetsOf(node.left) : [];
}

/** A program's syntax tree and variables. */
export class Syntax {
  /**
   * Throws Acorn's `SyntaxError` if the source isn't valid in strict mode.
   * @param {string} source
   */
  constructor(source) {
    this.source = source;
    this.root = parse(source, {
      ecmaVersion: 2024,
      sourceType: "module",
      locations: true,
      preserveParens: true,
    });

    /**
     * The parent of every node. Children are listed before their parents.
     * @type {Map<AnyNode, AnyNode | undefined>}
     */
    this.parents = new Map();
    /** @type {Map<AnyNode, Map<string, Variable>>} */
    this.scopes = new Map();

    fullAncestor(this.root, (node, _, ancestors) => this.parents.set(node, ancestors.at(-2)));
    this.nodes = [...this.parents.keys()];
    for (const node of this.nodes) this.#declareAll(node);
    for (const target of this.nodes.flatMap(assignedBy)) {
      if (target.type === "Identifier") this.resolve(target)?.writes.push(target);
    }

    /** The top-level variables, in source order. */
    this.globals = [...(this.scopes.get(this.root)?.values() ?? [])].sort((a, b) => a.id.start - b.id.start);
  }

  /**
   * Returns a node's ancestors, innermost first.
   * @param {AnyNode} node
   */
  ancestors(node) {
    const found = [];
    for (let above = this.parents.get(node); above; above = this.parents.get(above)) found.push(above);
    return found;
  }

  /**
   * Returns the variable that a name refers to, or undefined if the program doesn't declare it.
   * @param {Identifier} id
   */
  resolve(id) {
    for (const scope of this.ancestors(id)) {
      const variable = this.scopes.get(scope)?.get(id.name);
      if (variable) return variable;
    }
    return undefined;
  }

  /**
   * Whether a node is the built-in or API name `name`, rather than a variable of the program.
   * @param {AnyNode} node
   * @param {string} name
   */
  isBuiltIn(node, name) {
    return node.type === "Identifier" && node.name === name && !this.resolve(node);
  }

  /**
   * Whether a node calls `persistent`.
   * @param {AnyNode | null | undefined} node
   */
  isDisk(node) {
    return node?.type === "CallExpression" && this.isBuiltIn(node.callee, "persistent");
  }

  /**
   * Returns the local variables that each function or class captures from the code around it, with the lines
   * that declare them. An arrow function can also capture `this` and `arguments`.
   */
  captures() {
    /** @type {Map<AnyNode, Map<string, number>>} */
    const captures = new Map();
    for (const node of this.nodes) {
      if (node.type !== "Identifier" && node.type !== "ThisExpression") continue;

      const name = node.type === "Identifier" ? node.name : "this";
      const variable = node.type === "Identifier" ? this.resolve(node) : undefined;
      const ancestors = this.ancestors(node);
      const isImplicit = name === "this" || name === "arguments";
      const scope = isImplicit ? ancestors.find((above) => bindsThis(above, node)) : variable?.scope;
      if (!scope || scope === this.root) continue;

      for (const closure of ancestors.slice(0, ancestors.indexOf(scope))) {
        if (!isFunction(closure) && !/^Class(Declaration|Expression)$/.test(closure.type)) continue;
        const names = captures.get(closure) ?? new Map();
        captures.set(closure, names.set(name, lineOf(variable?.id ?? node)));
      }
    }
    return captures;
  }

  /** @param {AnyNode} node */
  #declareAll(node) {
    const enclosing = (isVar = false) =>
      this.ancestors(node).find((above) => (isVar ? this.#holdsVars(above) : SCOPE.test(above.type)));

    if (node.type === "VariableDeclaration") {
      for (const { id, init } of node.declarations) {
        this.#declare(enclosing(node.kind === "var"), node.kind, id, id.type === "Identifier" ? init : null);
      }
    } else if (node.type === "FunctionDeclaration") {
      this.#declare(enclosing(), "function", node.id, node);
    } else if (node.type === "ClassDeclaration") {
      this.#declare(enclosing(), "class", node.id, node);
    } else if (node.type === "FunctionExpression" || node.type === "ClassExpression") {
      this.#declare(node, "const", node.id, node);
    } else if (node.type === "CatchClause") {
      this.#declare(node, "parameter", node.param, null);
    }

    if (isFunction(node))
      for (const parameter of node.params) this.#declare(node, "parameter", parameter, null);
  }

  /** @param {AnyNode} node */
  #holdsVars(node) {
    const isBody = node.type === "BlockStatement" && isFunction(this.parents.get(node));
    return isBody || node.type === "Program" || node.type === "StaticBlock";
  }

  /**
   * @param {AnyNode | undefined} scope
   * @param {string} kind
   * @param {AnyNode | null | undefined} pattern
   * @param {AnyNode | null | undefined} value
   */
  #declare(scope = this.root, kind, pattern, value) {
    const variables = this.scopes.get(scope) ?? new Map();
    this.scopes.set(scope, variables);

    for (const id of targetsOf(pattern)) {
      if (id.type !== "Identifier") continue;
      const earlier = variables.get(id.name);
      if (earlier) earlier.writes.push(id);
      else variables.set(id.name, { name: id.name, kind, id, scope, value: value ?? null, writes: [] });
    }
  }
}

/**
 * Whether `scope` determines the meaning of `this` at `use`.
 * @param {AnyNode} scope
 * @param {AnyNode} use
 */
function bindsThis(scope, use) {
  if (scope.type === "PropertyDefinition") return use.start >= scope.key.end;
  return /^(FunctionDeclaration|FunctionExpression|StaticBlock)$/.test(scope.type);
}
