// Selects the steps that deserve a line in a diagram or list: messages that change something, the user's
// actions, turning points and the author's captions.

import { grouped, LOST } from "./record.js";

/** @import { Event, Message, Recorded } from "./record.js" */

/**
 * A message. `fate` says whether it arrived, is still in flight, or was lost and why.
 * @typedef {{
 *   kind: "message",
 *   from: string,
 *   to: string,
 *   name: string,
 *   isReply: boolean,
 *   fate: "arrived" | "in flight" | { lost: string },
 * }} Arrow
 */
/** @typedef {{ kind: "note", place: string | null, text: string, isCaption?: boolean }} Note */
/** @typedef {(Arrow | Note) & { position: number, at: number }} Step */

/** The maximum number of steps. A longer diagram would be unreadable. */
const MAX_STEPS = 50;
/** Matches the scenario lines that only hold or release the run without changing it. */
const QUIET = /^(hold|release|run) /;

/**
 * Returns the positions of the timers that only make their server send something again.
 * @param {Event[]} events
 * @param {Message[]} messages
 */
function heartbeatsIn(events, messages) {
  const sending = new Set(messages.map(({ sentIn }) => sentIn));
  const timers = events.filter(({ kind, changesServer }) => kind === "timer" && !changesServer);
  return new Set(timers.map(({ position }) => position).filter((position) => sending.has(position)));
}

/**
 * Returns the last steps up to the current position or the violation, and how many earlier ones were omitted.
 * @param {Recorded} recorded
 */
export function stepsOf({ events, messages, frame, captions }) {
  const [broken] = frame.checks.broken;
  const end = broken?.position ?? frame.position;
  const heartbeats = heartbeatsIn(events, messages);
  const ended = grouped(withoutEchoes(messages, heartbeats), "endedIn");
  const captionsAt = grouped(captions, "position");

  /** @type {Step[]} */
  const steps = events
    .filter(({ position }) => position <= end)
    .flatMap((event) => [
      ...stepsIn(event, ended.get(event.position) ?? [], heartbeats.has(event.position)),
      ...(captionsAt.get(event.position) ?? []).map(captionStep),
    ]);

  const inFlight = broken ? [] : (ended.get(null) ?? []);
  for (const message of inFlight.filter(isShown))
    steps.push({ ...arrowOf(message), position: frame.position, at: frame.at });
  return latest(steps);
}

/**
 * @param {import("../../../engine/types").Moment} caption
 * @returns {Step}
 */
function captionStep({ position, at, text }) {
  return { kind: "note", place: null, text, isCaption: true, position, at };
}

/**
 * Filters out the messages that a server keeps resending over a link that keeps losing them.
 * @param {Message[]} messages
 * @param {Set<number>} heartbeats the positions of the heartbeat timers
 */
function withoutEchoes(messages, heartbeats) {
  /**
   * The reason why each link lost its last message.
   * @type {Map<string, string>}
   */
  const lastLost = new Map();
  return messages.filter(({ from, to, lost, sentIn, isRoutine }) => {
    if (isRoutine) return true;
    const link = `${from} ${to}`;
    const isEcho = lost !== "" && heartbeats.has(sentIn) && lastLost.get(link) === lost;
    lastLost.set(link, lost);
    return !isEcho;
  });
}

/**
 * Returns the last steps plus all captions, and how many earlier steps were omitted.
 * @param {Step[]} all
 */
export function latest(all) {
  const steps = all.filter(
    (step, n) => n >= all.length - MAX_STEPS || ("isCaption" in step && step.isCaption),
  );
  return { steps, leftOut: all.length - steps.length };
}

/** @param {Message} message */
export function isShown({ isRoutine }) {
  return !isRoutine;
}

/**
 * @param {Event} event
 * @param {Message[]} ended
 * @param {boolean} isHeartbeat
 * @returns {Step[]}
 */
function stepsIn(event, ended, isHeartbeat) {
  const { position, at, place, kind, action, text, grade } = event;
  const arrows = ended.filter(isShown).map((message) => ({ ...arrowOf(message), position, at }));
  const isAction = kind === "refusal" || (kind === "action" && !QUIET.test(action ?? ""));
  const isDone = (isAction || (kind === "timer" && !isHeartbeat)) && ended.length === 0;
  return text && (grade === "turning" || isDone)
    ? [...arrows, { kind: "note", place, text, position, at }]
    : arrows;
}

/**
 * @param {Message} message
 * @returns {Arrow}
 */
export function arrowOf({ from, to, kind, isReply, endedIn, lost, term, sent }) {
  const more = [term, sent].filter(Boolean).join(", ");
  return {
    kind: "message",
    from,
    to,
    name: more ? `${kind} (${more})` : kind,
    isReply,
    fate: lost ? { lost } : endedIn ? "arrived" : "in flight",
  };
}

/**
 * Describes what happened to a message, or returns an empty string if it arrived.
 * @param {Arrow} arrow
 */
export function describeFate({ fate }) {
  if (fate === "arrived") return "";
  if (fate === "in flight") return " is in flight";
  return fate.lost === LOST ? " is lost" : ` is lost: ${fate.lost}`;
}
