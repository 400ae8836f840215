// Describes the event on screen, for the editor and the stage. A failing run leaves many messages in flight
// that have nothing to do with the failure, so the stage can narrow its picture to the ones that this event
// handled.

import { MESSAGE, WIDTHS } from "../../engine/window-format.js";
import { rows } from "../../views/timeline/window.js";

/** @import { Engine } from "../../engine/engine.js" */
/** @import { Explanation, Frame, Info, MessageFrame, TimelineWindow } from "../../engine/types" */
/** @import { StepNotes } from "../program/types" */

/**
 * @typedef {object} ShownEvent
 * @property {number} position
 * @property {number} at
 * @property {string} text the engine's description
 * @property {StepNotes[]} notes what the program did on each server that it ran on
 * @property {MessageFrame[]} received the message that the program handled, if any
 * @property {number[]} sent the IDs of the messages that the event sent
 * @property {boolean} [isReplayed] true if it's on screen because of an edit, and not because the user moved
 */

/** A timeline this wide lists every message instead of aggregating them. */
const PIXELS = 10_000;

/**
 * Describes the event before the engine's cursor. Returns null if there is none.
 * @param {Engine} engine
 * @param {Frame} frame
 * @param {Info} info
 * @returns {Promise<ShownEvent | null>}
 */
export async function describeEvent(engine, frame, info) {
  const { position } = frame;
  if (position === 0) return null;

  const [notes, { event: text, at }, window] = /** @type {[StepNotes[], Explanation, TimelineWindow]} */ (
    await engine.all([["notes"], ["explain", [position]], ["window", [position, position, PIXELS, "steps"]]])
  );

  const messages = rows(window.messages, WIDTHS.messages).map(messageRow);
  const arrival = messages.find(
    ({ endedAt, flags }) => endedAt === position && !(flags & (MESSAGE.lost | MESSAGE.inFlight)),
  );
  const received = arrival && notes.length === 1 ? [arrivedMessage(arrival, notes[0], frame, info)] : [];
  const sent = messages.filter(({ sentAt }) => sentAt === position).map(({ id }) => id);

  return { position, at, text, notes, received, sent };
}

/**
 * Names the columns of a message's row in the timeline.
 * @param {number[]} row
 */
function messageRow([id, lane, , sentAt, endedAt, flags, hue]) {
  return { id, lane, sentAt, endedAt, flags, hue };
}

/**
 * Rebuilds a message that has just arrived, and is therefore no longer in the frame.
 * @param {ReturnType<typeof messageRow>} row
 * @param {StepNotes} notes
 * @param {Frame} frame
 * @param {Info} info
 * @returns {MessageFrame}
 */
function arrivedMessage({ id, lane, flags, hue }, { server, event }, { at, nodes, clients }, { kinds }) {
  const kind = event.type === "message" ? event.kind : "ClientRequest";
  const says = event.type === "message" ? event.fields : event.type === "request" ? event.command : "";

  return {
    id,
    kind,
    says,
    hue,
    label: `${kind} ${says}`,
    from: [...nodes, ...clients][lane].name,
    to: server,
    detail: says,
    entries: [],
    sentAt: at,
    dueAt: at,
    waiting: true,
    lost: false,
    routine: false,
    family: kinds.find(({ name }) => name === kind)?.family ?? "client",
    reply: Boolean(flags & MESSAGE.reply),
    term: nodes.find((node) => node.hue === hue)?.term ?? "", // it only decides the arrow's colour
  };
}

/**
 * Returns a frame that also shows the message that the event received.
 * @param {Frame} frame
 * @param {ShownEvent} event
 * @param {boolean} keepsOthers false to leave out the messages that the event neither received nor sent
 * @returns {Frame}
 */
export function withOwnMessages(frame, { received, sent }, keepsOthers) {
  const looks = received.map(({ id }) => ({ kind: /** @type {const} */ ("message"), id }));
  const inFlight = frame.messages.filter(({ id }) => keepsOthers || sent.includes(id));
  return { ...frame, messages: [...received, ...inFlight], looks: [...frame.looks, ...looks] };
}
