// Lists the messages and notes of a run's sequence diagram one after another. Text can't bend an arrow, so each message
// comes where it ends.

import { happeningsOf } from "../../../views/diagram/happenings.js";
import { labelOf, labelText, spaced } from "../../../views/diagram/labels.js";
import { LOST } from "./record.js";

/** @import { Info } from "../../../engine/types" */
/** @import { Arrow, History } from "../../../views/diagram/types" */
/** @import { Message } from "./record.js" */

/**
 * @typedef {object} MessageStep
 * @property {"message"} kind
 * @property {string} from
 * @property {string} to
 * @property {string} text
 * @property {boolean} isReply
 * @property {"arrived" | "in flight" | "lost"} fate
 */
/** @typedef {{ kind: "note", place?: string, text: string }} NoteStep */
/** @typedef {(MessageStep | NoteStep) & { position: number, at: number }} Step */

/** How many events a diagram goes back, not counting heartbeats. That is more than Mermaid can draw. */
export const MAX_DIAGRAM_EVENTS = 3_000;
const VERDICTS = { yes: "✓", no: "✗" };

/**
 * Returns the steps of a diagram.
 * @param {History} history
 * @param {Info} info
 * @param {Message[]} messages these say why a message was lost, and when a late one was sent
 * @returns {Step[]}
 */
export function stepsOf(history, info, messages) {
  const journeys = new Map(messages.map((message) => [message.id, message]));
  const happenings = happeningsOf(history, info);
  const inFlight = happenings.flatMap(({ sent }) => sent).filter(({ end }) => !Number.isFinite(end));

  /** @param {Arrow[]} arrows */
  const listed = (arrows) => arrows.map((arrow) => messageStep(arrow, info, journeys.get(arrow.message.id)));
  return happenings.flatMap(({ event: { position, at }, ended, notes }, n) => {
    const own = [
      ...listed(ended.filter(({ isLost }) => !isLost)),
      ...notes.map((note) => noteStep(labelText(note), note.place)),
      ...listed(ended.filter(({ isLost }) => isLost)),
      ...listed(n === happenings.length - 1 ? inFlight : []),
    ];
    return own.map((step) => ({ ...step, position, at }));
  });
}

/**
 * @param {string} text
 * @param {string} [place]
 * @returns {NoteStep}
 */
export const noteStep = (text, place) => ({ kind: "note", place, text });

/**
 * @param {Arrow} arrow
 * @param {Info} info
 * @param {Partial<Message>} [journey]
 * @returns {MessageStep}
 */
function messageStep(arrow, info, { lost, sent, isStalled } = {}) {
  const { from, to, reply, verdict } = arrow.message;
  const fate = arrow.isLost ? "lost" : Number.isFinite(arrow.end) ? "arrived" : "in flight";
  const cause = arrow.isLost && lost && lost !== LOST ? `: ${lost}` : "";
  const outcome = isStalled ? "waiting at the cut" : fate + cause;
  const remarks = [fate !== "arrived" && outcome, sent].filter(Boolean).join(", ");

  // Brackets keep the entries apart from an index before them, as chips do in a picture.
  const { text, aside, chips = [] } = labelOf([arrow], info);
  const entries = chips.map((chip) => (text ? `[${chip.text}]` : chip.text));
  const label = spaced(verdict && VERDICTS[verdict], text, aside, ...entries);
  return { kind: "message", from, to, text: remarks ? `${label} (${remarks})` : label, isReply: reply, fate };
}
