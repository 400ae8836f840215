// Recognises a scenario whose lines an HTML minifier has joined into one. Such a line either doesn't parse, or loses
// everything after its first comment.

import { PROTOCOLS } from "../../content/protocols.js";
import { STRING } from "./inline.js";

const ADVICE = "If your site minifies HTML, put the scenario in `<pre>`.";
/** Matches the start of a common line. It includes the value, so that a comment may use the keyword as a word. */
const LINE_START = [
  `(protocol|compare) (${PROTOCOLS.map(({ key }) => key).join("|")})\\b`,
  /(consensus|servers|clients|seed) \d/.source,
  /(title|caption|ask) "/.source,
  /(run|at|within) [\d.]+m?s\b/.source,
  /(option|without) [a-z]+-[a-z]|option reads |names [A-Z]/.source,
  /(crash|partition|submit) (leader|[nc]\d|set |get |\w+=)/.source,
].join("|");

/**
 * Returns an error if a one-line scenario's comment has swallowed other lines.
 * @param {string} [line]
 * @returns {string[]}
 */
export function swallowedLines(line = "") {
  // Quotes are kept, because they mark a caption. `#2` after an action picks a message.
  const [code, ...comments] = line.replace(STRING, '""').split(/^#|#(?!\d)/);
  // A comment may be one disabled line, or suggest another value for the setting before it.
  const afterFirstWord = comments.join(" ").replace(/^\s*\S+/, "");
  const starts = afterFirstWord.match(new RegExp(`(?<=\\s)(${LINE_START})`, "g")) ?? [];
  if (starts.every((start) => code.startsWith(start.split(" ")[0]))) return [];
  return [`This scenario's lines have been joined, so a comment hides some of them. ${ADVICE}`];
}

/**
 * Adds the likely cause to the parser's error for a one-line scenario, if it has enough words for two lines.
 * @param {Error} error
 * @param {string} line
 */
export function withJoiningAdvice(error, line) {
  if (line.split(/\s+/).length > 2) error.message += `\nThe scenario's lines may have been joined. ${ADVICE}`;
  return error;
}
