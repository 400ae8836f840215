// Makes every small change of two kinds to a program: a condition is deleted or inverted, or an assignment is
// deleted. The attack should break each of these mutants, unless the change is harmless.

import { isFunction, Syntax } from "../../../www/workshop/program/syntax.js";

/**
 * @typedef {object} Mutant
 * @property {string} name Where the change is and what it is. It survives edits to the rest of the program.
 * @property {string} source
 */

/**
 * The stage of each correct example.
 * @type {Record<string, import("../../../www/workshop/program/types").StageKey>}
 */
export const CORRECT_EXAMPLES = {
  raft: "retries",
  viewstamped: "retries",
  paxos: "safety",
  pbft: "byzantine",
};

/** The methods that change an array, so that calling them counts as an assignment. */
const MUTATORS = ["push", "sort"];

/** The length to which code is shortened in a mutant's name. */
const MAX_QUOTED = 60;

/**
 * Returns the operands of a chain of `&&` or `||`, each with the value that deletes it from the chain.
 * @param {any} test
 * @returns {{ node: any, neutral: string }[]}
 */
function clausesOf(test, neutral = "") {
  const isChain = test.type === "LogicalExpression" && test.operator !== "??";
  if (!isChain) return [{ node: test, neutral }];
  return [test.left, test.right].flatMap((side) => clausesOf(side, String(test.operator === "&&")));
}

/**
 * Whether a statement only leaves its function or loop, as the body of a guard does.
 * @param {any} statement
 */
const isExit = ({ type }) => type === "ReturnStatement" || type === "ContinueStatement";

/**
 * Returns the changes that can be made to a node, as the verb, the node to replace and its replacement.
 * @param {any} node
 * @param {(node: any) => string} codeOf
 * @returns {[string, any, string][]}
 */
function changesTo(node, codeOf) {
  if (node.type === "IfStatement" || node.type === "ConditionalExpression") {
    const clauses = clausesOf(node.test, String(!isExit(node.consequent)));
    return [
      ["invert", node.test, `!(${codeOf(node.test)})`],
      ...clauses.map((clause) => ["delete", clause.node, clause.neutral]),
    ];
  }
  if (node.type !== "ExpressionStatement") return [];
  const { type, callee } = node.expression;
  const assigns = type === "AssignmentExpression" || MUTATORS.includes(callee?.property?.name);
  return assigns ? [["delete", node, ";"]] : [];
}

/**
 * Returns the name of the top-level function, or of the event whose handler a statement registers.
 * @param {any} statement
 */
function placeOf({ id, declarations, expression }) {
  const event = expression?.arguments?.some(isFunction) && expression.arguments[0].value;
  return event || (id ?? declarations?.[0].id ?? expression.callee).name;
}

/**
 * Returns a program's mutants, in source order.
 * @param {string} source
 * @returns {Mutant[]}
 */
export function mutantsOf(source) {
  const { nodes } = new Syntax(source);
  const statements = nodes.find(({ type }) => type === "Program").body;
  const codeOf = ({ start, end }) => source.slice(start, end);
  const changes = nodes.flatMap((node) => changesTo(node, codeOf));
  return changes
    .toSorted(([, one], [, other]) => one.start - other.start)
    .map(([verb, node, replacement]) => {
      const place = placeOf(statements.find(({ end }) => node.end <= end));
      const code = codeOf(node).replace(/\s+/g, " ").replace(/;$/, "").slice(0, MAX_QUOTED);
      return {
        name: `${place}: ${verb} ${code}`,
        source: source.slice(0, node.start) + replacement + source.slice(node.end),
      };
    });
}
