// What the event on a step's card means for the picture.

/** @import { Frame, StepCard } from "../../engine/types" */

/**
 * Returns a frame that points at a card's events: who acted, the messages that were delivered or lost, and those
 * that they caused.
 * @param {Frame} frame
 * @param {Pick<StepCard, "actor" | "message" | "sentIds" | "earlier">} card
 * @returns {Frame}
 */
export function withEventMarked(frame, card) {
  const events = [...(card.earlier ?? []), card];
  const pastMessages = events.flatMap(({ message }) => message ?? []);
  const actors = new Set(events.flatMap(({ actor }) => actor ?? []));

  /** @type {Frame["looks"]} */
  const messages = [...pastMessages.map(({ id }) => id), ...card.sentIds].map((id) => ({
    kind: "message",
    id,
  }));
  /** @type {Frame["looks"]} */
  const places = Array.from(actors, (place) => ({ kind: "place", place }));

  // The messages that a story looks at would compete with the event's.
  const others = frame.looks.filter(({ kind }) => kind !== "message");
  return { ...frame, looks: [...others, ...places, ...messages], pastMessages };
}
