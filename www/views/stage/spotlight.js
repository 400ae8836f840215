// Decides which messages a step is about, and what each reply's disc says. The ring and the log grid share this.

/** @import { Frame, MessageFrame } from "../../engine/types" */

/** The tick and the cross, as SVG paths around the centre of a disc of radius 10. */
export const DISC_MARKS = { yes: "M-4.5 0l3.2 3.6l5.8 -7", no: "M-3.6 -3.6l7.2 7.2m0 -7.2l-7.2 7.2" };

/**
 * Whether a step names a message.
 * @param {Pick<MessageFrame, "id">} message
 * @param {Pick<Frame, "looks">} frame
 */
export function isLookedAt({ id }, { looks }) {
  return looks.some((look) => look.kind === "message" && look.id === id);
}

/**
 * Whether a message can't arrive until something changes: it is held at its recipient, or stalled at a cut.
 * @param {Pick<MessageFrame, "waiting" | "stalled">} message
 */
export const isWaiting = ({ waiting, stalled = false }) => waiting || stalled;

/**
 * Returns the messages to draw: those that the step looks back at, followed by those in flight.
 * @param {Pick<Frame, "messages" | "pastMessages" | "looks">} frame
 * @returns {MessageFrame[]}
 */
export function drawnMessages(frame) {
  const { messages, pastMessages } = frame;
  return pastMessages ? [...pastMessages.filter((past) => isLookedAt(past, frame)), ...messages] : messages;
}

/**
 * Whether a step points at anything in the picture.
 * @param {Pick<Frame, "looks">} frame
 */
export function hasSpotlight({ looks }) {
  return looks.some(({ kind }) => kind !== "panel");
}

/**
 * Whether a step is about something other than this message. If it doesn't name a message, a server or a client
 * stands for the messages that it sent.
 * @param {Pick<MessageFrame, "id" | "from">} message
 * @param {Pick<Frame, "looks">} frame
 */
export function isOutsideSpotlight(message, frame) {
  const { looks } = frame;
  if (looks.some(({ kind }) => kind === "message")) return !isLookedAt(message, frame);
  return hasSpotlight(frame) && !looks.some((look) => look.kind === "place" && look.place === message.from);
}

/**
 * Returns the disc that a reply starts with. The yes to a heartbeat only gets one if the step names it.
 * @param {Pick<MessageFrame, "id" | "verdict" | "routine">} message
 * @param {Pick<Frame, "looks">} frame
 * @returns {"yes" | "no" | null}
 */
export function discOf(message, frame) {
  const { verdict = null, routine } = message;
  return verdict === "yes" && routine && !isLookedAt(message, frame) ? null : verdict;
}
