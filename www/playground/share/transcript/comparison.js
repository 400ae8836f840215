// Writes the transcript of a protocol comparison for an issue or a chat: what each protocol did up to the
// same instant.

import { formatTime } from "../../../ui/format.js";
import { withNames } from "../../../ui/names.js";
import { latenessNote } from "./late.js";
import { mermaid } from "./mermaid.js";
import { messagesOf } from "./record.js";
import { noteStep, stepsOf } from "./steps.js";
import { captionList, escaped, linesOf, titleSentence } from "./transcript.js";

/** @import { Info, TimelineWindow, Violation } from "../../../engine/types" */
/** @import { History } from "../../../views/diagram/types" */

/**
 * One protocol's run: its whole timeline, and its events and violations so far.
 * @typedef {{ name: string, info: Info, window: TimelineWindow, history: History, broken: Violation[] }} Side
 */
/**
 * `captions` are the author's, `address` is the full URL of this instant, and `whole` is the bare link to the
 * start of the run.
 * @typedef {{
 *   title: string,
 *   said: string,
 *   captions: { text: string, at: number }[],
 *   at: number,
 *   address: string,
 *   whole: string,
 * }} TranscriptText
 */

/** The formats that support comparisons. See FORMS in transcript.js. */
export const COMPARISON_FORMS = ["markdown", "text"];

/**
 * @param {Side[]} sides
 * @param {string} form
 * @param {TranscriptText} words
 */
export function comparisonTranscript(sides, form, { title, said, captions, at, address, whole }) {
  const steps = sides.map((side) => stepsOf(side.history, side.info, messagesUntil(side, at)));
  const reached = captions.filter((caption) => caption.text && caption.at <= at);
  if (form === "text") {
    const notes = reached.map(({ text, at }) => ({ ...noteStep(text), at, position: 0 }));
    const lists = steps.map((own) => [...own, ...notes].sort((a, b) => a.at - b.at));
    return sides.map(({ name }, n) => `${name}\n\n${linesOf(lists[n], false, sides[0].info)}`).join("\n");
  }

  const parts = sides.flatMap(({ name, broken, history }, n) => [
    `### ${name}`,
    ...broken.map((one) => escaped(withNames(`${one.name} is violated: ${one.text}`, sides[0].info))),
    `\`\`\`mermaid\n${mermaid(steps[n], history, sides[0].info)}\`\`\``,
  ]);

  const names = sides.map(({ name }) => name).join(", ");
  return [
    `**${escaped(withNames(said, sides[0].info))}**`,
    `${titleSentence(title)}${names}, ${sides[0].info.servers} servers each, up to ${formatTime(at)}.`,
    ...captionList(reached, sides[0].info),
    ...parts,
    `[Open these runs](<${address}>)`,
    `\`\`\`sh\nconsensus compare "${whole}"\n\`\`\`\n`,
  ].join("\n\n");
}

/**
 * Returns a run's messages up to an instant. A late message says when it was sent.
 * @param {Side} side
 * @param {number} at
 */
function messagesUntil({ info, window }, at) {
  const messages = messagesOf(window, info, at);
  const links = [{ ends: [], network: info.network }];

  return messages
    .filter(({ isRoutine, lost }) => !isRoutine && !lost)
    .map((message) => {
      const end = message.endedIn ?? at;
      const took = end - message.sentIn;
      return {
        ...message,
        sent: latenessNote(message, { end, took, since: formatTime(took) }, messages, links),
      };
    });
}
