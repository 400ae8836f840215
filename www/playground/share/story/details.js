// The events between a run's key events, such as a vote that is granted or an entry that is stored. Any of them can
// be a step, and the proposal uses a few to show how a short run works.

import { record } from "../transcript/record.js";

/** @import { KeyEvent, KeyEventKind } from "../../../engine/types" */
/** @import { Scratch } from "./script.js" */

/**
 * An event that has a sentence in the transcript. `cause` is the kind of message that set it off, if one did, and
 * `isDecisive` is true if a message that it sent set off a key event.
 * @typedef {Omit<KeyEvent, "id" | "kind"> & { kind: "detail", cause: string, isDecisive: boolean }} Detail
 */

/** A longer run only has details for this many of its latest events. */
const MAX_EVENTS = 4_000;
/**
 * The outcomes that are worth explaining.
 * @type {KeyEventKind[]}
 */
const OUTCOMES = ["elected", "committed", "caught-up"];
/** The number of steps that may follow a story's final commit: the client's reply, and the followers learning of it. */
const AFTER_COMMIT = 2;

/**
 * Returns the details up to the engine's cursor, oldest first.
 * @param {Scratch} engine
 * @param {KeyEvent[]} keyEvents their moments are left out
 * @returns {Promise<Detail[]>}
 */
export async function detailsOf(engine, keyEvents) {
  const { events, messages } = await record((calls) => engine.all(calls), MAX_EVENTS);
  const kinds = new Map(messages.map(({ id, kind }) => [id, kind]));
  const taken = new Set(keyEvents.map(({ position }) => position));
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
      sentence: [{ kind: "plain", text }],
      cause: (message && kinds.get(message.id)) ?? "",
      isDecisive: decisive.has(position),
    }));
}

/**
 * Returns the details that explain a story's outcomes: one for each kind of message that led up to them, and for
 * those that followed a final commit.
 * @param {KeyEvent[]} steps oldest first
 * @param {KeyEvent[]} keyEvents all of the run's key events, oldest first
 * @param {Detail[]} details
 * @param {number} room how many steps the story can still take
 */
export function explanationOf(steps, keyEvents, details, room) {
  /** @type {(from: number, to: number) => Detail[]} */
  const oneOfEachCause = (from, to) => {
    const between = details.filter(({ position, cause }) => cause && position > from && position < to);
    return between.filter((detail) => {
      const alike = between.filter(({ cause }) => cause === detail.cause);
      return detail === (alike.findLast(({ isDecisive }) => isDecisive) ?? alike.at(-1));
    });
  };

  // The first step only sets the scene. The last outcome is what the story is about, so it's explained first.
  const outcomes = steps.slice(1).filter(({ kind }) => OUTCOMES.includes(kind));
  const groups = outcomes.toReversed().map(({ position }) => {
    const previous = keyEvents.findLast((event) => event.position < position && event.kind !== "denied");
    return oneOfEachCause(previous?.position ?? 0, position);
  });

  const last = steps.at(-1);
  if (last?.kind === "committed") {
    const next = keyEvents.find(({ position, kind }) => position > last.position && kind !== "answered");
    groups.splice(1, 0, oneOfEachCause(last.position, next?.position ?? Infinity).slice(-AFTER_COMMIT));
  }

  // Half an explanation would mislead, so each is added whole or not at all.
  /** @type {Detail[]} */
  const chosen = [];
  for (const group of groups) if (chosen.length + group.length <= room) chosen.push(...group);
  return chosen;
}
