// Describes the event on screen, for the editor and the stage. A failing run leaves many messages in flight
// that have nothing to do with the failure, so the stage can narrow its picture to the ones that this event
// handled.

import { withEventMarked } from "../../playground/sandbox/step-event.js";

/** @import { RemoteRun } from "../../engine/remote-run.js" */
/** @import { Explanation, Frame, StepCard } from "../../engine/types" */
/** @import { StepNotes } from "../program/types" */

/**
 * @typedef {object} ShownEvent
 * @property {number} position
 * @property {number} at
 * @property {string} text the engine's description
 * @property {StepNotes[]} notes what the program did on each server that it ran on
 * @property {StepCard} card
 * @property {boolean} [isReplayed] true if it's on screen because of an edit, and not because the user moved
 */

/**
 * Describes the event before the engine's cursor. Returns null if there is none.
 * @param {RemoteRun} run
 * @param {Frame} frame
 * @returns {Promise<ShownEvent | null>}
 */
export async function describeEvent(run, { position }) {
  if (position === 0) return null;

  const [notes, { event: text, at }, card] = /** @type {[StepNotes[], Explanation, StepCard]} */ (
    await run.all([["notes"], ["explain", [position]], ["stepCard", [position]]])
  );
  return { position, at, text, notes, card };
}

/**
 * Returns a frame that points at the event.
 * @param {Frame} frame
 * @param {ShownEvent} event
 * @param {boolean} keepsOthers false to leave out the messages that the event neither received nor sent
 * @returns {Frame}
 */
export function withEventShown(frame, { card }, keepsOthers) {
  const messages = frame.messages.filter(({ id }) => keepsOthers || card.sentIds.includes(id));
  return withEventMarked({ ...frame, messages }, card);
}
