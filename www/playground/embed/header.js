// Completes settings that an author has written in their page without a scenario's first two lines.

import { FIRST } from "../../content/protocols.js";

/** @import { Source } from "../../engine/remote-run.js" */

/** Matches the name that a syntax highlighter puts above a code block. */
const LANGUAGE_LABEL = /^consensus\n/;

/**
 * Supplies the version and the protocol that a scenario starts with, if the author has left out the version.
 * @param {string} text
 * @returns {Source}
 */
export function withHeader(text) {
  if (/^\s*consensus[^\S\r\n]+\S/m.test(text)) return { text };

  // The protocol has to precede the other settings.
  const lines = text.replace(LANGUAGE_LABEL, "").split("\n");
  const index = lines.findIndex((line) => /^\s*protocol\b/.test(line));
  const [protocol] = index < 0 ? [`protocol ${FIRST}`] : lines.splice(index, 1, "");
  return {
    text: ["consensus 1", protocol, ...lines].join("\n"),
    lineNumbers: [0, index + 1, ...lines.map((_, n) => n + 1)],
  };
}

/**
 * Makes a parser's error refer to the author's own lines.
 * @param {Error} error
 * @param {number[]} lineNumbers
 */
export function withAuthorsLines(error, lineNumbers) {
  error.message = error.message.replace(
    /\bline (\d+)(?=, column \d+:)/g,
    (_, line) => `line ${lineNumbers[line - 1] ?? line}`,
  );
  return error;
}
