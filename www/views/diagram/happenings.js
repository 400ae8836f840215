// Decides what a sequence diagram shows of a run's events: which notes, which messages, and which replies are alike.

import { isNeutralKind } from "../draw/entry.js";
import { isQuery, NO_ANSWER } from "../stage/client-text.js";
import { isActive, networkNote, openingNotes, serverNotes } from "./labels.js";

/** @import { DiagramEvent, Info, MessageFrame } from "../../engine/types" */
/** @import { Arrow, Happening, History } from "./types" */

/**
 * @param {History} history
 * @param {Info} info
 * @param {number} [focus] the position of an event whose messages are shown even if they are heartbeats
 */
export function happeningsOf({ events, storyStart }, info, focus) {
  const happenings = withNotes(events, info);
  addArrows(happenings);
  hideRoutine(happenings, focus);
  formBatches(happenings);

  const [opening] = happenings;
  const { position } = opening.event;
  if (position > 1 && (position !== storyStart || opening.sent.length > 0))
    opening.notes.push({ text: "earlier events", style: "fold" });
  if (position > 1 && position === storyStart) opening.notes.push(...openingNotes(opening.event, info));
  return happenings;
}

/**
 * Whether two messages would have the same label.
 * @param {MessageFrame} a
 * @param {MessageFrame} b
 */
export function isAlike(a, b) {
  const isSameText = a.kind === b.kind && a.label === b.label && a.term === b.term && a.verdict === b.verdict;
  /** @type {(entry: MessageFrame["entries"][number], n: number) => boolean} */
  const isInBoth = ({ chip, term }, n) => chip === b.entries[n].chip && term === b.entries[n].term;
  return (
    isSameText &&
    a.forRead === b.forRead &&
    a.entries.length === b.entries.length &&
    a.entries.every(isInBoth)
  );
}

/**
 * @param {DiagramEvent[]} events
 * @param {Info} info
 * @returns {Happening[]}
 */
function withNotes(events, info) {
  const servers = new Map();
  /** @type {DiagramEvent["network"]} */
  let network = null;
  /** @type {Map<string, boolean>} whether each client's latest request is a read */
  const reads = new Map();
  /** @type {Set<string>} the commands that aren't writes. Only the messages that carry them say so */
  const neutral = new Set();

  return events.map((event) => {
    const notes = event.network && network ? [networkNote(network, event.network)] : [];
    network = event.network ?? network;

    const changes = [];
    for (const server of event.servers) {
      const old = servers.get(server.name);
      servers.set(server.name, server);
      if (old) notes.push(...serverNotes(old, server, info));

      const isSame = server.state === old?.state && server.kind === old.kind;
      if (!isSame || (isActive(server) && server.term !== old.term)) changes.push(server);
    }

    if (event.actionInfo?.kind === "wipe" && event.place)
      notes.push({ place: event.place, text: "disk wiped", style: "fault" });
    if (event.givesUp && event.place)
      notes.push({
        place: event.place,
        text: reads.get(event.place) ? NO_ANSWER : "gives up",
        style: "plain",
      });
    for (const { from, family, entries } of event.sent)
      if (family === "client") reads.set(from, entries.some(isQuery));

    for (const entry of event.sent.flatMap(({ entries }) => entries))
      if (isNeutralKind(entry)) neutral.add(entry.chip);
    for (const chip of notes.flatMap(({ chips = [] }) => chips)) chip.isNeutral = neutral.has(chip.text);
    return { event, notes, changes, sent: [], ended: [] };
  });
}

/** Remembers each link's last delivery of each kind of message, and its losses since, to recognise retries. */
class LinkHistory {
  /** @type {Map<string, Arrow[]>} */
  #ended = new Map();

  /** @param {Arrow} arrow it has just arrived or been lost */
  add(arrow) {
    const ended = this.#endedLike(arrow.message);
    if (!arrow.isLost) ended.length = 0;
    if (!this.hasLost(arrow.message)) ended.push(arrow);
  }

  /** @param {MessageFrame} message */
  hasLost(message) {
    return this.#endedLike(message).some((other) => other.isLost && isAlike(other.message, message));
  }

  /** @param {MessageFrame} message */
  hasJustDelivered(message) {
    const last = this.#endedLike(message).at(-1);
    return last !== undefined && !last.isLost && isAlike(last.message, message);
  }

  /** @param {MessageFrame} message */
  #endedLike({ kind, from, to }) {
    const key = `${kind} ${from} ${to}`;
    const ended = this.#ended.get(key) ?? [];
    this.#ended.set(key, ended);
    return ended;
  }
}

/**
 * Follows each message from its sending to its end.
 * @param {Happening[]} happenings
 */
function addArrows(happenings) {
  /** @type {Map<number, Arrow>} */
  const arrows = new Map();
  const links = new LinkHistory();
  /** @type {Record<string, number>} */
  const terms = {};

  for (const { event, sent, ended } of happenings) {
    for (const id of [...event.delivered, ...event.lost]) {
      const arrow = arrows.get(id);
      if (!arrow) continue;

      const { to, term, routine } = arrow.message;
      arrow.end = event.position;
      arrow.isLost = event.lost.includes(id);
      arrow.isWrong = event.isWrongReply;
      arrow.isStale = !arrow.isLost && terms[to] > Number(term);
      arrow.isShown ||= !arrow.isLost && !routine && !links.hasJustDelivered(arrow.message);
      links.add(arrow);
      ended.push(arrow);
    }
    for (const { name, term } of event.servers) terms[name] = Number(term);

    for (const message of event.sent) {
      // A retry stays hidden until it gets through for the first time, or it would appear and vanish with every heartbeat.
      const isRetry = event.isTimeout && (links.hasLost(message) || links.hasJustDelivered(message));
      const arrow = {
        message,
        start: event.position,
        end: Number.POSITIVE_INFINITY,
        isCopy: event.actionInfo?.kind === "duplicate" || isDuplicate(sent.at(-1)?.message, message),
        isShown: !message.routine && !isRetry,
        round: (message.reply && ended[0]?.round) || event.position,
      };
      arrows.set(message.id, arrow);
      sent.push(arrow);
    }
  }
}

/**
 * Whether a message is the same as the one just before it, as it is when a link duplicates that one.
 * @param {MessageFrame | undefined} previous
 * @param {MessageFrame} message
 */
function isDuplicate(previous, message) {
  const keys = /** @type {const} */ (["from", "to", "kind", "sentAt", "says"]);
  return previous?.id === message.id - 1 && keys.every((key) => previous[key] === message[key]);
}

/**
 * Removes heartbeats and retries, unless they cause something that is drawn or a step is about them.
 * @param {Happening[]} happenings
 * @param {number} [focus]
 */
function hideRoutine(happenings, focus) {
  const looked = new Set(happenings.flatMap(({ event }) => event.step ?? []));
  const focused = happenings.findLast(({ event }) => event.position === focus);
  const rounds = focused ? [...focused.sent, ...focused.ended].map(({ round }) => round) : [];
  /** @param {Arrow} arrow */
  const isWanted = ({ isShown, message, round }) =>
    isShown || looked.has(message.id) || rounds.includes(round);

  for (const happening of happenings.toReversed()) {
    const { event, notes, changes, sent, ended } = happening;
    const isNotable = notes.length > 0 || (event.isTimeout && event.step !== null);
    // Half of a broadcast would look like a message to one server.
    const sends = sent.some(isWanted) || (sent.length > 0 && isNotable);
    if (!sends) happening.sent = [];
    for (const arrow of happening.sent) arrow.isShown = true;

    for (const arrow of ended) {
      arrow.hasEffect = !arrow.isLost && (sends || notes.length + changes.length > 0);
      arrow.isShown ||= arrow.hasEffect || (!arrow.isLost && event.step !== null);
    }
  }

  for (const happening of happenings) happening.ended = happening.ended.filter(({ isShown }) => isShown);
}

/**
 * Groups the identical replies that end back to back while their receiver does nothing, and those still in flight.
 * @param {Happening[]} happenings
 */
function formBatches(happenings) {
  /** @type {Map<string, Arrow[]>} */
  const open = new Map();
  /** @type {(arrow: Arrow, key: string) => void} */
  const join = (arrow, key) => {
    const batch = open.get(key);
    const fits = batch && !arrow.isCopy && !batch[0].isCopy && isAlike(batch[0].message, arrow.message);
    arrow.batch = fits ? batch : [];
    arrow.batch.push(arrow);
    open.set(key, arrow.batch);
  };

  for (const { notes, sent, ended } of happenings) {
    for (const arrow of ended) join(arrow, arrow.isLost ? `lost ${arrow.message.to}` : arrow.message.to);
    if (notes.length > 0) open.clear();

    for (const arrow of sent) {
      const { from, to, label } = arrow.message;
      open.delete(from);
      if (!Number.isFinite(arrow.end)) join(arrow, `${label} on its way to ${to}`);
    }
  }
}
