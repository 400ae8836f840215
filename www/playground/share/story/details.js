// The events between a run's key events, such as a vote that is granted or an entry that is stored. Any of them can
// be a step, and the proposal uses a few to show how its ending came about.

import { sentencesOf } from "../../../ui/format.js";
import { record } from "../transcript/record.js";
import { shareChooser } from "./step-tables.js";

/** @import { Causes } from "../../../engine/types" */
/** @import { StoryEvent } from "../../../views/player/story/key-steps.js" */
/** @import { Scratch } from "./script.js" */

/**
 * An event that has a sentence in the transcript. `cause` is the message that set it off, if one did, and
 * `isDecisive` is true if a message that it sent set off a key event.
 * @typedef {StoryEvent & { cause?: import("../transcript/record.js").Message, isDecisive: boolean }} Detail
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
  const { events, messages, frame } = await record((calls) => engine.all(calls), MAX_EVENTS);
  const byId = new Map(messages.map((message) => [message.id, message]));
  const taken = new Set(keyEvents.map(({ position }) => position).filter((position) => position > BOOT));
  const decisive = new Set(
    messages.filter(({ endedIn }) => taken.has(endedIn ?? 0)).map(({ sentIn }) => sentIn),
  );
  // The commit of one of these commands doesn't show its result, so its reply is an answer like a read's.
  const answers = frame.clients.flatMap(({ name, ops }) =>
    ops.filter(({ kind }) => kind === "cas" || kind === "incr").map(({ endedAt }) => `${name} ${endedAt}`),
  );

  return events
    .filter(({ position, grade }) => grade !== "routine" && !taken.has(position))
    .map(({ position, at, place, text, ended: [message] }) => ({
      kind: answers.includes(`${place} ${at}`) ? "answered" : "detail",
      position,
      at,
      servers: place ? [place] : [],
      caption: text,
      action: "",
      cause: byId.get(message?.id),
      isDecisive: decisive.has(position),
    }));
}

/**
 * Returns the sentence in which a server refused the request that a client is retrying, or an empty string.
 * @param {Scratch} engine
 * @param {StoryEvent} event
 * @param {Detail[]} details
 */
export async function refusalBefore(engine, { kind, id, op }, details) {
  if (kind !== "retried" || id === undefined) return "";
  const [{ causes }] = /** @type {Causes[]} */ (await engine.all([["causes", [id]]]));

  const isCause = (/** @type {Detail} */ { position }) => causes.some((one) => one.position === position);
  const arrival = details.findLast((detail) => detail.cause?.from === op?.client && isCause(detail));
  const reply = details.find(({ cause }) => cause?.to === op?.client && cause?.sentIn === arrival?.position);
  return arrival && reply ? sentencesOf(arrival.caption)[0] : "";
}

/**
 * Adds one message of each kind that led to a story's ending, if they all fit. Half an explanation would mislead.
 * @param {StoryEvent[]} selected oldest first
 * @param {Detail[]} details
 */
export function withDetails(selected, details) {
  /** @type {(from: number, to: number) => Detail[]} */
  const oneOfEachCause = (from, to) => {
    const between = details.filter(({ position, cause }) => cause && position > from && position < to);
    return between.filter((detail) => {
      const alike = between.filter(({ cause }) => cause?.kind === detail.cause?.kind);
      return detail === (alike.findLast(({ isDecisive }) => isDecisive) ?? alike.at(-1));
    });
  };

  // A story about a single action also shows how its election or commit works.
  const acts = shareChooser.authorActionsOf(selected).length;
  const last = selected.at(-1);
  const added = selected
    .slice(1)
    .flatMap(({ kind, position }, n) =>
      acts <= 1 && ["elected", "committed"].includes(kind)
        ? oneOfEachCause(selected[n].position, position)
        : [],
    );
  if (acts === 0) added.push(...details.filter(({ position }) => position === BOOT));
  if (acts === 1 && last?.kind === "committed")
    added.push(...oneOfEachCause(last.position, Infinity).slice(-AFTER_COMMIT));

  return shareChooser.fits([...selected, ...added]) ? [...selected, ...added] : selected;
}
