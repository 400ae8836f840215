// Decides what screen readers are told about the story bar.

import { plainText } from "../commands.js";

/** @import { Announcement } from "../../../ui/announcement.js" */
/** @import { Content } from "./story-bar.js" */

/**
 * Returns the bar's sentences, and then any answers with the keys that choose them.
 * @param {Content | null} content
 * @param {string} [title] the story's title, which introduces its first step
 * @returns {Announcement}
 */
export function announcementOf(content, title = "") {
  if (!content) return [];
  if (content.isPassing) return null;

  const { isAlone, heading, now, text, headline, tone, detail, spoken = [plainText(detail)] } = content;
  const [first, second] = tone ? [plainText(headline), text] : [text, plainText(headline)];
  const answers = content.answers.flatMap(({ text, out }, n) =>
    out ? [] : `Answer ${n + 1}: ${withStop(text)}`,
  );

  // These go with the caption, because on their own they might be replaced before a screen reader gets to them.
  const lead = [now === 0 && withStop(title), verdictOf(content), first].filter(Boolean).join(" ");
  return [
    isAlone && typeof heading === "string" ? withStop(heading) : "",
    lead,
    second,
    ...spoken,
    answers.join(" "),
  ];
}

/** @param {Content} content */
function verdictOf({ verdict, outcome }) {
  if (outcome) return `The answer is: ${withStop(outcome)}`;
  return verdict && (verdict.isRight ? "You were right." : "Not quite.");
}

/**
 * Ends a label with a full stop, so that it doesn't run into the next sentence.
 * @param {string} label
 */
const withStop = (label) => label.replace(/[^.?!:]$/, "$&.");
