// Splits the story bar's text into a bold title and the plain lines around it.

import { plainText } from "../commands.js";

/** @import { Content } from "./story-bar.js" */

/**
 * If a text has more than `MAX_UNSPLIT_LENGTH` characters, only its first sentence becomes the title. A title
 * with more than `MAX_LARGE_TITLE` characters is set in smaller type.
 */
const MAX_UNSPLIT_LENGTH = 56;
const MAX_LARGE_TITLE = 90;
/** Splits a text into its first sentence and the rest. */
const SENTENCE = /^(.+?[.?!…][”"]?)\s+(.+)$/s;

/** @param {Pick<Content, "text" | "headline" | "tone">} content */
export function captionParts({ text, headline, tone }) {
  const [, first = text, rest = ""] =
    (!headline && text.length > MAX_UNSPLIT_LENGTH && SENTENCE.exec(text)) || [];
  const title = headline || first;
  const { length } = plainText(title);

  const lines = headline ? text : rest;
  const [above, below] = headline && !tone ? [lines, ""] : ["", lines];
  return {
    above,
    title,
    below,
    size: length > MAX_LARGE_TITLE ? "long" : length > MAX_UNSPLIT_LENGTH ? "wide" : "",
  };
}
