// Splits the story bar's text into a bold title and the plain lines around it.

import { plainText } from "../commands.js";

/** @import { Content } from "./story-bar.js" */

/**
 * If a text has more than `SHORT` characters, only its first sentence becomes the title. A title with more than
 * `TITLE` characters is set in smaller type.
 */
const SHORT = 56;
const TITLE = 90;
/** Splits a text into its first sentence and the rest. */
const SENTENCE = /^(.+?[.?!…][”"]?)\s+(.+)$/s;

/** @param {Pick<Content, "text" | "headline" | "tone">} content */
export function captionParts({ text, headline, tone }) {
  const [, first = text, rest = ""] = (!headline && text.length > SHORT && SENTENCE.exec(text)) || [];
  const title = headline || first;
  const { length } = plainText(title);

  const lines = headline ? text : rest;
  const [above, below] = headline && !tone ? [lines, ""] : ["", lines];
  return { above, title, below, size: length > TITLE ? "long" : length > SHORT ? "wide" : "" };
}
