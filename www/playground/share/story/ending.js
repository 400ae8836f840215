// The last step of a story whose run ends badly or solves a puzzle. Key events don't always show that: being stuck isn't
// an event, and an invariant is often violated long before a write is lost.

import { decidesOneValue } from "../../../engine/terms.js";

/** @import { Feed, Frame, Info } from "../../../engine/types" */
/** @import { StoryEvent } from "../../../views/player/story/key-steps.js" */

const MAX_WORDS = 35;

/**
 * Returns an event that says what went wrong in the headline's words, or null if the run ends well.
 * @param {Frame} frame the run's last moment
 * @param {Feed} feed the feed at that moment
 * @param {Info} info
 * @returns {StoryEvent | null}
 */
export function endingOf({ at, position, harm, meter, chosen }, { headline, events }, info) {
  const ending = { at, position, servers: [], action: "", isEnding: true };
  if (harm) return { ...ending, kind: "violation", caption: captionOf(harm.harm, [harm.how, harm.clients]) };

  // Once Paxos has chosen its value, it needs no majority.
  const hasFinished = decidesOneValue(info) && chosen.length > 0;
  const hasStalled = !meter.connected && !hasFinished && events.some(({ kind }) => kind === "stalled");
  if (!meter.stuck && !hasStalled) return null;

  // The headline goes on to any switched rule that hasn't made a difference, which is advice for the author.
  const sentences = headline.dormant.length > 0 ? headline.sentences.slice(0, 1) : headline.sentences;
  const details = sentences.map((parts) => parts.map(({ text }) => text).join(""));
  return { ...ending, kind: "stalled", caption: captionOf(headline.title, details) };
}

/**
 * Returns an event that sums up a solved puzzle.
 * @param {Frame} frame the run's last moment
 * @param {Feed} feed the feed at that moment
 * @returns {StoryEvent}
 */
export function solutionOf({ at, position }, { headline }) {
  const caption = `${headline.title} The puzzle is solved.`;
  return { at, position, servers: [], action: "", isEnding: true, kind: "detail", caption };
}

/**
 * Joins a title with as many of its details as fit in a caption.
 * @param {string} title
 * @param {string[]} details
 * @returns {string}
 */
function captionOf(title, details) {
  const caption = [title, ...details].filter(Boolean).join(" ");
  const fits = details.length === 0 || caption.split(" ").length <= MAX_WORDS;
  return fits ? caption : captionOf(title, details.slice(0, -1));
}
