// Carries an author's edits over to a replay of their run with another rule or option, in which any event may have
// moved, changed or gone.

/** @import { StoryEvent } from "../../../views/player/story/key-steps.js" */
/** @import { Draft } from "./draft.js" */
/** @import { Cursor, Scratch } from "./script.js" */

/** @typedef {Cursor & Pick<StoryEvent, "caption"> & Partial<StoryEvent>} Happening */

/**
 * True if an event of the replay is an earlier one again. Another timer moves an event, and another rule may reword it.
 * @param {Happening} event
 * @param {Happening} earlier
 */
function isSame(event, earlier) {
  const isInPlace = event.at === earlier.at && event.position === earlier.position;
  const isAlike = event.kind === earlier.kind && `${event.servers}` === `${earlier.servers}`;
  return event.caption === earlier.caption || (isInPlace && isAlike);
}

/**
 * Returns what happened at each of a draft's key events and steps, oldest first. Only key events are stored, so any other
 * step stands for its own event.
 * @param {Draft} draft
 * @returns {Happening[]}
 */
function happeningsOf({ steps, events }) {
  const ofSteps = steps.map((step) => ({ ...step, caption: step.proposed ?? step.caption }));
  const byPosition = new Map([...ofSteps, ...events].map((one) => [one.position, one]));
  return [...byPosition.values()].sort((a, b) => a.position - b.position);
}

/**
 * Repeats the author's choice of steps, and their captions, for every event that happens again.
 * @param {Scratch} engine
 * @param {Draft} draft a fresh proposal for the replay
 * @param {Draft} earlier
 */
export async function carryEdits(engine, draft, earlier) {
  draft.isEdited = true;
  if (!earlier.isTitleProposed) draft.rename(earlier.title);

  let unmatched = draft.eventsBetween(null, undefined);
  for (const happening of happeningsOf(earlier)) {
    const event = unmatched.find((event) => isSame(event, happening));
    if (!event) continue;
    unmatched = unmatched.filter(({ position }) => position !== event.position);

    const step = earlier.steps.find(({ position }) => position === happening.position);
    if (!step) {
      draft.steps = draft.steps.filter(({ position }) => position !== event.position);
      continue;
    }

    const index = await draft.add(engine, event);
    if (step.proposed !== undefined) draft.reword(index, step.caption);
  }
}
