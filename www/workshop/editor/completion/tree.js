// Parses a program that is still being typed, and finds the scope of each variable. Acorn, which checks finished
// programs, gives up at the first syntax error, so this uses the editor's parser, which recovers.

import { javascriptLanguage } from "@codemirror/lang-javascript";

const FUNCTIONS = ["FunctionDeclaration", "FunctionExpression", "ArrowFunction", "MethodDeclaration"];
const SCOPES = new Set([...FUNCTIONS, "Script", "Block", "ForStatement", "CatchClause", "Property"]);
/** These declare their name in the enclosing scope. */
const DECLARATIONS = ["FunctionDeclaration", "ClassDeclaration"];
/** Matches the names of comments, errors and punctuation, which the tree leaves out. */
const NOISE = /Comment$|^[⚠(){}[\],;:.]$|^\?\.$/;

/** A node of the syntax tree. Its `name` is one of the grammar's, such as `CallExpression`. */
export class Node {
  /** @type {Node[]} */
  children = [];
  /**
   * The variables that are declared in this node, if it's a scope, each with its first definition.
   * @type {Map<string, Node>}
   */
  variables = new Map();

  /**
   * @param {{ name: string, from: number, to: number }} range
   * @param {Node | null} parent
   * @param {string} source
   */
  constructor({ name, from, to }, parent, source) {
    this.name = name;
    this.from = from;
    this.to = to;
    this.parent = parent;
    this.source = source;
  }

  get text() {
    return this.source.slice(this.from, this.to);
  }

  /** @param {string} name */
  child(name) {
    return this.children.find((child) => child.name === name);
  }

  /**
   * Returns the child that follows the first one with this name, such as the value after `Equals`.
   * @param {string} name
   */
  after(name) {
    const index = this.children.findIndex((child) => child.name === name);
    return index < 0 ? undefined : this.children[index + 1];
  }

  /**
   * Returns the innermost node that passes a test, starting with this one.
   * @param {(node: Node) => unknown} test
   * @returns {Node | undefined}
   */
  closest(test) {
    return test(this) ? this : this.parent?.closest(test);
  }

  /** Returns the definition of the variable that this node names, unless the program doesn't declare it. */
  definition() {
    const { text } = this;
    return this.closest(({ variables }) => variables.has(text))?.variables.get(text);
  }
}

/**
 * Returns a program's nodes in source order, starting with the root.
 * @param {string} source
 */
export function parseLoosely(source) {
  /** @type {Node[]} */
  const nodes = [];
  /** @type {Node | null} */
  let current = null;

  javascriptLanguage.parser.parse(source).iterate({
    enter(range) {
      if (NOISE.test(range.name)) return false;

      const node = new Node(range, current, source);
      current?.children.push(node);
      nodes.push(node);
      if (node.name === "VariableDefinition") declare(node);
      current = node;
      return true;
    },
    leave() {
      current = current?.parent ?? null;
    },
  });
  return nodes;
}

/** @param {Node} definition */
function declare(definition) {
  const { parent, text } = definition;
  const start = parent && DECLARATIONS.includes(parent.name) ? parent.parent : parent;
  const scope = start?.closest(({ name }) => SCOPES.has(name));
  if (scope && !scope.variables.has(text)) scope.variables.set(text, definition);
}
