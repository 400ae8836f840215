// Adds a workshop stage's starter code to a program. An empty handler would replace the user's own, so
// anything that the program already has is left out.

import { tokenizer, tokTypes } from "acorn";

/** Matches the first line of a handler, and captures its message kind or timer, or else `onRequest`. */
const HANDLER = /^(?:on(?:Timer)?\("([\w-]+)"|(onRequest)\()/m;
/** Matches a comment's line that suggests a variable, and captures its name. */
const SUGGESTED_VARIABLE = /^\/\/ +let (\w+) =.*\n/gm;
/** Matches a comment's line that introduces suggested variables, if none of them is left. */
const EMPTY_SUGGESTION = /^\/\/ .* at the top:\n\/\/\n/m;

/**
 * Returns the program with the missing parts of the starter code after it.
 * @param {string} source
 * @param {string} starter
 * @param {string[]} [handled] the message kinds and timers that have handlers, whose names may be computed
 */
export function withStarter(source, starter, handled = []) {
  const { names, strings } = wordsIn(source.replaceAll("console.log", "console"));
  // The playground doesn't allow message kinds that only differ in case.
  const known = new Set([...names, ...strings, ...handled].map((name) => name.toLowerCase()));

  const parts = starter
    .replace(SUGGESTED_VARIABLE, (line, name) => (names.includes(name) ? "" : line))
    .replace(EMPTY_SUGGESTION, "")
    .trim()
    .split("\n\n");

  const missing = parts.filter((part) => {
    const [, name, registrar] = HANDLER.exec(part) ?? [];
    return !known.has((name ?? registrar)?.toLowerCase());
  });

  return `${source.trimEnd()}\n\n${missing.join("\n\n")}\n`;
}

/**
 * Returns the names and strings in a program's code, which leaves out its comments.
 * @param {string} source
 * @returns {{ names: string[], strings: string[] }}
 */
function wordsIn(source) {
  try {
    const tokens = [...tokenizer(source, { ecmaVersion: "latest" })];
    const valuesOf = (/** @type {import("acorn").TokenType[]} */ ...types) =>
      tokens.flatMap((token) =>
        types.includes(token.type) && "value" in token ? [String(token.value)] : [],
      );
    return { names: valuesOf(tokTypes.name), strings: valuesOf(tokTypes.string, tokTypes.template) };
  } catch {
    // In half-written code, any word may be a name.
    return { names: source.match(/[\w-]+/g) ?? [], strings: [] };
  }
}
