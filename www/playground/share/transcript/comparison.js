// Writes the transcript of a protocol comparison for an issue or a chat: what each protocol did up to the
// same instant.

import { MARK, WIDTHS } from "../../../engine/window-format.js";
import { formatTime } from "../../../ui/format.js";
import { withNames } from "../../../ui/names.js";
import { rows } from "../../../views/timeline/window.js";
import { sentWhen } from "./late.js";
import { mermaid } from "./mermaid.js";
import { messagesOf } from "./record.js";
import { arrowOf, isShown, latest } from "./steps.js";
import { escaped, linesOf, titleSentence } from "./transcript.js";

/** @import { Info, TimelineWindow, Violation } from "../../../engine/types" */
/** @import { Step } from "./steps.js" */

/**
 * One protocol's run: its whole timeline, and its violations so far.
 * @typedef {{ name: string, info: Info, window: TimelineWindow, broken: Violation[] }} Side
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
 * }} Words
 */

/** The formats that support comparisons. See FORMS in transcript.js. */
export const COMPARISON_FORMS = ["markdown", "text"];

/**
 * The wording for the timeline marks that get a note.
 * @type {Record<number, string>}
 */
const MARKS = {
  [MARK.crashed]: "crashes",
  [MARK.restarted]: "restarts",
  [MARK.paused]: "is paused",
  [MARK.resumed]: "resumes",
  [MARK.leads]: "becomes leader",
};
/** Matches network actions. Other actions show up through their effects. */
const NETWORK = /^(cut|mend|partition|heal)\b/;

/**
 * @param {Side[]} sides
 * @param {string} form
 * @param {Words} words
 */
export function comparisonTranscript(sides, form, { title, said, captions, at, address, whole }) {
  const steps = sides.map((side) => stepsUpTo(side, captions, at));
  if (form === "text")
    return sides.map(({ name }, n) => `${name}\n\n${linesOf(steps[n], false, sides[0].info)}`).join("\n");

  const parts = sides.flatMap(({ name, broken }, n) => [
    `### ${name}`,
    ...broken.map((one) => escaped(withNames(`${one.name} is violated: ${one.text}`, sides[0].info))),
    `\`\`\`mermaid\n${mermaid(steps[n], sides[0].info)}\`\`\``,
  ]);

  const names = sides.map(({ name }) => name).join(", ");
  return [
    `**${escaped(withNames(said, sides[0].info))}**`,
    `${titleSentence(title)}${names}, ${sides[0].info.servers} servers each, up to ${formatTime(at)}.`,
    ...parts,
    `[Open these runs](<${address}>)`,
    `\`\`\`sh\nconsensus compare '${whole}'\n\`\`\`\n`,
  ].join("\n\n");
}

/**
 * @param {Side} side
 * @param {Words["captions"]} captions
 * @param {number} at
 */
function stepsUpTo({ info, window }, captions, at) {
  const messages = messagesOf(window, info, at);
  const links = [{ ends: [], network: info.network }];
  const arrows = messages.filter(isShown).map((message) => {
    const end = message.endedIn ?? at;
    const took = end - message.sentIn;
    const journey = { end, took, since: formatTime(took) };
    const sent = message.lost ? "" : sentWhen(message, journey, messages, links);
    return { ...arrowOf({ ...message, sent }), at: end };
  });

  const actions = window.actions
    .filter(({ text, refused }) => NETWORK.test(text) && !refused)
    .map(({ text, at }) => ({ kind: /** @type {const} */ ("note"), place: null, text, at }));
  const notes = captions.map(({ text, at }) => ({
    kind: /** @type {const} */ ("note"),
    place: null,
    text,
    isCaption: true,
    at,
  }));

  const steps = [...arrows, ...actions, ...marksOf(window), ...notes]
    .filter((step) => step.at <= at && (step.kind === "message" || step.text))
    .sort((a, b) => a.at - b.at);
  return latest(steps.map((step) => /** @type {Step} */ ({ ...step, position: 0 })));
}

/** @param {TimelineWindow} window */
function marksOf({ marks }) {
  return rows(marks, WIDTHS.marks).map(([lane, at, kind]) => {
    const place = `n${lane + 1}`;
    return { kind: /** @type {const} */ ("note"), place, text: MARKS[kind] && `${place} ${MARKS[kind]}`, at };
  });
}
