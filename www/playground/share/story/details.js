// The events between a run's key events, such as a vote that is granted or an entry that is stored. Any of them can
// be a step, and the proposal uses a few to show how its ending came about.

import { actsOf, fits } from "../../../views/player/story/key-steps.js";
import { record } from "../transcript/record.js";

/** @import { StoryEvent } from "../../../views/player/story/key-steps.js" */
/** @import { Scratch } from "./script.js" */

/**
 * An event that has a sentence in the transcript. `cause` is the kind of message that set it off, if one did, and
 * `isDecisive` is true if a message that it sent set off a key event.
 * @typedef {StoryEvent & { cause: string, isDecisive: boolean }} Detail
 */

/** A longer run only has details for this many of its latest events. */
const MAX_EVENTS = 4_000;
/** The position just after the cluster has started, which the run's settings share. */
const BOOT = 1;
/** The number of steps that may follow a story's final commit: the client's reply, and the followers learning of it. */
const AFTER_COMMIT = 2;

/**
 * Returns the details up to the engine's cursor, oldest first.
 * @param {Scratch} engine
 * @param {StoryEvent[]} keyEvents their moments are left out
 * @returns {Promise<Detail[]>}
 */
export async function detailsOf(engine, keyEvents) {
  const { events, messages } = await record((calls) => engine.all(calls), MAX_EVENTS);
  const kinds = new Map(messages.map(({ id, kind }) => [id, kind]));
  const taken = new Set(keyEvents.map(({ position }) => position).filter((position) => position > BOOT));
  const decisive = new Set(
    messages.filter(({ endedIn }) => taken.has(endedIn ?? 0)).map(({ sentIn }) => sentIn),
  );

  return events
    .filter(({ position, grade }) => grade !== "routine" && !taken.has(position))
    .map(({ position, at, place, text, ended: [message] }) => ({
      kind: "detail",
      position,
      at,
      servers: place ? [place] : [],
      caption: text,
      action: "",
      cause: (message && kinds.get(message.id)) ?? "",
      isDecisive: decisive.has(position),
    }));
}

/**
 * Adds one message of each kind that led to a story's ending, if they all fit. Half an explanation would mislead.
 * @param {StoryEvent[]} told oldest first
 * @param {Detail[]} details
 */
export function withDetails(told, details) {
  /** @type {(from: number, to: number) => Detail[]} */
  const oneOfEachCause = (from, to) => {
    const between = details.filter(({ position, cause }) => cause && position > from && position < to);
    return between.filter((detail) => {
      const alike = between.filter(({ cause }) => cause === detail.cause);
      return detail === (alike.findLast(({ isDecisive }) => isDecisive) ?? alike.at(-1));
    });
  };

  // A story about a single action shows how each of its outcomes works.
  const acts = actsOf(told).length;
  const last = told.at(-1);
  const added = told.flatMap(({ kind, position }, n) => {
    const isExplained =
      kind === "caught-up" ? told[n] === last : acts <= 1 && ["elected", "committed"].includes(kind);
    return n > 0 && isExplained ? oneOfEachCause(told[n - 1].position, position) : [];
  });
  if (acts === 0) added.push(...details.filter(({ position }) => position === BOOT));
  if (acts === 1 && last?.kind === "committed")
    added.push(...oneOfEachCause(last.position, Infinity).slice(-AFTER_COMMIT));

  return fits([...told, ...added]) ? [...told, ...added] : told;
}
