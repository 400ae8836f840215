// Rewrites a program without changing what it does, to check that a verdict doesn't depend on names or style.

import { tokenizer, tokTypes } from "acorn";
import { API } from "../../../www/workshop/program/api.js";
import { Syntax } from "../../../www/workshop/program/syntax.js";

const BUILT_INS = [Object, Object.prototype, Array.prototype, Map.prototype, Set.prototype, Math, console];
/** Words that are only keywords in some places, and the fields of a command. */
const FIXED_WORDS = "let of get set static undefined client seq op key value".split(" ");

const KEPT = new Set([
  ...FIXED_WORDS,
  ...API.map(({ name }) => name),
  ...[globalThis, Function.prototype, ...BUILT_INS].flatMap(Object.getOwnPropertyNames),
]);

/**
 * Returns a program with new names for its variables, functions, classes and fields. It mustn't compute field names.
 * @param {string} source
 */
export function renamed(source) {
  // `log` and `entries` are built-in methods too, but only when they're called.
  const { nodes } = new Syntax(source);
  const callees = nodes.flatMap((node) => (node.type === "CallExpression" ? [node.callee] : []));
  const called = new Set(callees.map((callee) => callee.property?.start));
  const isKept = ({ value, start }) =>
    ["log", "entries"].includes(value) ? called.has(start) : KEPT.has(value);

  const tokens = [...tokenizer(source, { ecmaVersion: "latest" })];
  const identifiers = tokens.filter((token) => token.type === tokTypes.name && !isKept(token));
  const names = [...new Set(identifiers.map(({ value }) => value))];

  return identifiers.reduceRight(
    (text, { value, start, end }) => `${text.slice(0, start)}v${names.indexOf(value)}${text.slice(end)}`,
    source,
  );
}

const CLASSES = `const Role = Object.freeze({ FOLLOWER: 0, CANDIDATE: 1, LEADER: 2 });
class Log {
  entries = [{ term: 0 }];
}
`;

/**
 * Returns a variant of the Raft example with its variables in one class, its log in another, and numbers as roles.
 * @param {string} source
 */
export function inClasses(source) {
  const syntax = new Syntax(source);
  const variables = syntax.globals.filter(({ kind }) => kind === "let");
  const uses = syntax.nodes.filter(
    (node) => node.type === "Identifier" && variables.includes(syntax.resolve(node)),
  );
  const fields = variables.map(({ name, value }) => `  ${name} = ${source.slice(value.start, value.end)};\n`);

  const qualify = (text, use) => {
    const key = syntax.parents.get(use).shorthand ? `${use.name}: ` : "";
    return `${text.slice(0, use.start)}${key}node.${text.slice(use.start)}`;
  };
  const body = uses
    .toSorted((a, b) => b.start - a.start)
    .reduce(qualify, source)
    .replace(/^let .*\n/gm, "")
    .replace("log: [{ term: 0 }]", "log: new Log()")
    .replaceAll("disk.log", "disk.log.entries");

  return `${CLASSES}class Server {\n${fields.join("")}}\nconst node = new Server();\n${body}`.replace(
    /"(follower|candidate|leader)"/g,
    (_, role) => `Role.${role.toUpperCase()}`,
  );
}

/** The styles in which the Raft example is attacked. */
export const STYLES = {
  original: (source) => source,
  renamed,
  classes: inClasses,
  "renamed-classes": (source) => renamed(inClasses(source)),
};
