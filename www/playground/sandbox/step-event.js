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

/**
 * Describes a card's events and their outcome, for someone who can't see its checks.
 * @param {import("./step-card.js").FramedCard} card
 */
export function sentenceOf(card) {
  const { title, position, actor, earlier, changes, sent, frame } = card;
  if (earlier && !actor) return title; // it says that the messages were lost

  // An event that no rule explains has no caption.
  if (frame.told?.position !== position) {
    const changed = changes.map(({ name, after }) => `${name} is now ${after ?? "unset"}.`);
    const replies = sent.map(
      ({ kind, isWaiting }) => `${actor} ${isWaiting ? "is waiting to send" : "sends"} ${kind}.`,
    );
    return [title, ...changed, ...replies].join(" ");
  }
  if (!earlier) return frame.told.text;

  // The caption is about the last server. Events are only combined if they affect their servers alike.
  const likewise = earlier[0].actor === actor ? "" : " The result is the same for each.";
  return `${title} ${frame.told.text}${likewise}`;
}
