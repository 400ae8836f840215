// Describes the event on screen, for the editor and the stage. A failing run leaves many messages in flight that
// have nothing to do with the failure, so the stage can narrow its picture to the ones that this event handled.

/** @import { Engine } from "../engine/engine.js" */
/** @import { Explanation, Frame, MessageFrame } from "../engine/types" */
/** @import { StepNotes } from "../program/types" */

/**
 * @typedef {object} ShownEvent
 * @property {number} position
 * @property {number} at
 * @property {string} text the engine's description
 * @property {StepNotes[]} notes what the program did on each server that it ran on
 * @property {MessageFrame[] | null} before the messages in flight before the event, if they were requested
 * @property {boolean} [isReplayed] true if it's on screen because of an edit, and not because the user moved
 */

/**
 * Describes the event before the engine's cursor. Returns null if there is none.
 * @param {Engine} engine
 * @param {Frame} frame
 * @param {boolean} needsMessages
 * @returns {Promise<ShownEvent | null>}
 */
export async function describeEvent(engine, { position, at: now }, needsMessages) {
  if (position === 0) return null;
  const [notes, { event: text, at }] = /** @type {[StepNotes[], Explanation]} */ (
    await engine.all([["notes"], ["explain", [position]]])
  );
  // Stepping back and forth would rewind a clock that has moved on since the event.
  if (!needsMessages || at !== now || engine.place.position !== position)
    return { position, at, text, notes, before: null };
  const [, previous] = await engine.all([["stepBack"], ["frame"], ["step"], ["frame"]]);
  return { position, at, text, notes, before: /** @type {Frame} */ (previous).messages };
}

/**
 * Returns a frame that points at the server on which the program ran, and shows the message that it received.
 * @param {Frame} frame
 * @param {ShownEvent} event
 * @param {boolean} keepsOthers false to leave out the messages that the event neither received nor sent
 * @returns {Frame}
 */
export function spotlight(frame, { notes, before }, keepsOthers) {
  const ran = notes.length === 1 ? [{ kind: /** @type {const} */ ("place"), place: notes[0].server }] : [];
  if (!before) return { ...frame, looks: [...frame.looks, ...ran] };
  const ended = without(before, frame.messages);
  const arrived = ended
    .filter(({ lost }) => !lost && notes.length > 0)
    .map((one) => ({ ...one, waiting: true }));
  const received = arrived.map(({ id }) => ({ kind: /** @type {const} */ ("message"), id }));
  const messages = [...arrived, ...(keepsOthers ? frame.messages : without(frame.messages, before))];
  return { ...frame, messages, looks: [...frame.looks, ...ran, ...received] };
}

/**
 * Returns the number of messages that `spotlight` would leave out.
 * @param {Frame} frame
 * @param {ShownEvent} event
 */
export function countOthers({ messages }, { before }) {
  return before ? messages.length - without(messages, before).length : 0;
}

/**
 * @param {MessageFrame[]} messages
 * @param {MessageFrame[]} others
 */
function without(messages, others) {
  const ids = new Set(others.map(({ id }) => id));
  return messages.filter(({ id }) => !ids.has(id));
}
