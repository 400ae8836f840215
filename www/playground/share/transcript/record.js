// Collects a run's events and messages up to the current position.

import { CLIENT_KINDS, MESSAGE, WIDTHS } from "../../../engine/window-format.js";
import { counted, formatTime } from "../../../ui/format.js";
import { stalledIn } from "../../../views/diagram/labels.js";
import { rows } from "../../../views/timeline/window.js";
import { latenessNote } from "./late.js";

/** @import { Frame, Info, LinkView, Moment, RunEvent, TimelineWindow } from "../../../engine/types" */
/** @import { Call } from "../../../engine/worker-host.js" */

/**
 * Sends a batch of calls to the engine.
 * @typedef {(calls: Call[]) => Promise<unknown[]>} Ask
 */
/**
 * An event. `line` is its trace line, and `text` describes it if it's worth mentioning.
 * @typedef {RunEvent & { line: string, text: string, grade: Moment["grade"], actionKind?: string }} Event
 */
/**
 * A message. `endedIn` is the event in which it arrived or was lost, or null while it's in flight. `term` is
 * a string such as `term 2` if known, and `sent` says when a late message was sent.
 * @typedef {{
 *   id: number,
 *   kind: string,
 *   from: string,
 *   to: string,
 *   isRoutine: boolean,
 *   sentIn: number,
 *   endedIn: number | null,
 *   lost: string,
 *   isStalled?: boolean,
 *   term: string,
 *   sent: string,
 * }} Message
 */
/**
 * Everything a transcript is written from. `captions` are the author's, and `omitted` counts the events before `events`.
 * @typedef {{
 *   info: Info,
 *   frame: Frame,
 *   text: string,
 *   captions: Moment[],
 *   events: Event[],
 *   omitted: number,
 *   messages: Message[],
 * }} Recorded
 */

/**
 * The number of events per request. It's small enough that the engine neither merges messages nor omits
 * moments.
 */
const SLICE = 400;
const PIXELS = 10_000;
/** The placeholder for a loss whose cause is unknown. */
export const LOST = "lost";
/** The causes of a loss, as a transcript words them. */
const LOSSES = {
  chance: "by chance",
  cut: "the link is cut",
  closed: "the channel has closed",
  down: "the receiver is down",
  dropped: "dropped",
};
/** Matches the position, time and place at the start of a trace line, which a transcript has fields for. */
const COLUMNS = /^ *(\S+ +){3}/;

/**
 * @param {Ask} ask
 * @param {number} maxEvents the maximum number of events to collect, counting back from the current one
 * @returns {Promise<Recorded>}
 */
export async function record(ask, maxEvents) {
  const answers = await ask([["info"], ["frame"], ["toText"], ["links"]]);
  const [info, frame, text, links] = /** @type {[Info, Frame, string, LinkView[]]} */ (answers);
  const byHand = info.byHand || info.holdsTimers;
  const first = Math.max(0, frame.position - maxEvents);
  // Every request for lines replays the run from a checkpoint, so they are all requested at once.
  const [captions, lines] = /** @type {[Moment[], string[]]} */ (
    await ask([
      ["captions", [first]],
      ["lines", [first, frame.position - first]],
    ])
  );

  /** @type {Event[]} */
  const events = [];
  /** @type {Map<number, Message>} */
  const messages = new Map();
  for (let from = first; from < frame.position; from += SLICE) {
    const to = Math.min(frame.position, from + SLICE);
    const [happened, moments, window] = /** @type {[RunEvent[], Moment[], TimelineWindow]} */ (
      await ask([
        ["events", [from, to - from]],
        ["moments", [from, to]],
        ["window", [from, to, PIXELS, "steps"]],
      ])
    );

    const described = new Map(moments.map((moment) => [moment.position, moment]));
    const kinds = new Map(window.actions.map(({ position, info }) => [position, info.kind]));
    for (const [n, event] of happened.entries())
      events.push({
        ...eventOf(event, lines[from - first + n], described),
        actionKind: kinds.get(event.position),
      });
    for (const message of messagesOf(window, info, frame.position)) messages.set(message.id, message);
  }

  const described = captions.filter(({ position }) => position >= first);
  const run = { info: { ...info, byHand }, frame, text, captions: described };
  const recorded = { ...run, events, omitted: first, messages: [...messages.values()] };
  addMessageDetails(recorded, links);
  return recorded;
}

/**
 * Adds details to each message: why it was lost, or else its term and whether it was late.
 * @param {Recorded} recorded
 * @param {LinkView[]} links
 */
function addMessageDetails({ info, frame, events, messages }, links) {
  const lines = new Map(events.map((event) => [event.position, event]));
  const ended = new Map(events.flatMap((event) => event.ended).map((end) => [end.id, end]));
  const inFlight = new Map(frame.messages.filter(({ hue }) => hue > 0).map(({ id, term }) => [id, term]));
  const stalled = stalledIn(frame);
  for (const message of messages) {
    if (stalled.includes(message.id)) message.isStalled = true;

    const { loss, term = inFlight.get(message.id) } = ended.get(message.id) ?? {};
    if (loss) message.lost = LOSSES[loss];
    else if (term && isBetweenServers(message)) message.term = `${info.protocol.term} ${term}`;
  }

  for (const message of messages.filter(({ isRoutine, lost }) => !isRoutine && !lost)) {
    const sending = lines.get(message.sentIn);
    if (!sending) continue; // sent before the first collected event

    const took = (lines.get(message.endedIn ?? 0) ?? frame).at - sending.at;
    const events = (message.endedIn ?? frame.position) - message.sentIn;
    const since = info.byHand ? counted(events, "event") : formatTime(took);
    const end = message.endedIn ?? frame.position + 1;
    message.sent = latenessNote(message, { end, took, since }, messages, links);
  }
}

/** @param {Message} message */
function isBetweenServers({ from, to }) {
  return from.startsWith("n") && to.startsWith("n");
}

/**
 * @param {RunEvent} event
 * @param {string} line its line in the trace
 * @param {Map<number, Moment>} described
 * @returns {Event}
 */
function eventOf(event, line, described) {
  const moment = described.get(event.position);
  return {
    ...event,
    line: line.replace(COLUMNS, ""),
    text: moment?.text ?? "",
    grade: moment?.grade ?? "routine",
  };
}

/**
 * Returns the messages sent up to `now`, which is an event number or a time, depending on the window's scale.
 * @param {TimelineWindow} window
 * @param {Info} info
 * @param {number} now
 * @returns {Message[]}
 */
export function messagesOf({ messages }, { servers, kinds }, now) {
  const name = (/** @type {number} */ lane) => (lane < servers ? `n${lane + 1}` : `c${lane - servers + 1}`);
  const sent = rows(messages, WIDTHS.messages).map(([id, from, to, sentIn, endedIn, flags, , kind]) => {
    const isOver = endedIn <= now && !(flags & MESSAGE.inFlight);

    return {
      id,
      kind: CLIENT_KINDS[kind] ?? kinds[kind].name,
      from: name(from),
      to: name(to),
      isRoutine: (flags & MESSAGE.routine) !== 0,
      sentIn,
      endedIn: isOver ? endedIn : null,
      lost: isOver && flags & MESSAGE.lost ? LOST : "",
      term: "",
      sent: "",
    };
  });
  return sent.filter(({ sentIn }) => sentIn <= now);
}

/**
 * Groups items by one of their properties, such as messages by the event in which they were sent.
 * @template T
 * @param {T[]} all
 * @param {keyof T} when
 */
export function grouped(all, when) {
  /** @type {Map<unknown, T[]>} */
  const groups = new Map();
  for (const one of all) {
    const group = groups.get(one[when]);
    if (group) group.push(one);
    else groups.set(one[when], [one]);
  }
  return groups;
}
