// What the event on a step's card means for the picture, and whether it is worth stopping at.

import { isServer } from "../../views/stage/layout.js";

/** @import { Frame, StepCard } from "../../engine/types" */

/**
 * Returns a frame that points at an event: who acted, the message that was delivered or lost, and those that it
 * caused.
 * @param {Frame} frame
 * @param {Pick<StepCard, "actor" | "message" | "sentIds">} event
 * @returns {Frame}
 */
export function withEventMarked(frame, { actor, message, sentIds }) {
  /** @type {Frame["looks"]} */
  const messages = [...(message ? [message.id] : []), ...sentIds].map((id) => ({ kind: "message", id }));
  /** @type {Frame["looks"]} */
  const places = actor ? [{ kind: "place", place: actor }] : [];

  // The messages that a story looks at would compete with the event's.
  const others = frame.looks.filter(({ kind }) => kind !== "message");
  return { ...frame, looks: [...others, ...places, ...messages], pastMessages: message ? [message] : [] };
}

/**
 * Whether an event only passed messages and restarted timers. What a client or the user does always counts as a
 * change.
 * @param {StepCard} card
 */
export function changedNothing({ actor, message, sent, changes, disk }) {
  const isTraffic = (message !== undefined || sent.length > 0) && (!actor || isServer(actor));
  return isTraffic && changes.length === 0 && !disk;
}
