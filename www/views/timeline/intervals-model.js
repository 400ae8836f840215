// Turns a run's client operations into the bars of a history.

import { operationText } from "../../ui/format.js";
import { instantsOf } from "./intervals-order.js";

/** @import { Frame, HistoryPicture, OpView } from "../../engine/types" */

/**
 * The distance between neighbouring events, in columns. The axis only shows their order, so the room goes to
 * the bars' labels, between a request and a response.
 */
const SPACING = { label: 1.75, gap: 0.3 };
/** The least number of columns, so that the first few bars don't shrink as more are added. */
const MIN_COLUMNS = 9;

/**
 * When the client got a definite result. An operation with an unknown outcome may take effect at any later
 * time, so its interval has no end.
 * @param {OpView} op
 */
function responseTime({ outcome, endedAt }) {
  return outcome === "unknown" ? null : endedAt;
}

/**
 * Returns the requests and responses in order of time.
 * @param {Pick<Frame, "clients">} frame
 */
function eventsOf({ clients }) {
  const events = clients.flatMap(({ ops }) =>
    ops.flatMap((op) => {
      const request = { op, at: op.invokedAt, isRequest: true };
      const at = responseTime(op);
      return at === null ? [request] : [request, { op, at, isRequest: false }];
    }),
  );
  return events.sort((one, other) => one.at - other.at);
}

/**
 * Whether the times show which operations overlap. They don't if a request and a response share an instant,
 * as they do while the clock is paused.
 * @param {ReturnType<typeof eventsOf>} events
 */
function isOrdered(events) {
  return events
    .slice(1)
    .every(({ at, isRequest }, n) => at > events[n].at || isRequest === events[n].isRequest);
}

/**
 * Returns the clients' operations as a history, or null if their order isn't known.
 * @param {Pick<Frame, "clients" | "harm">} frame
 * @returns {HistoryPicture | null}
 */
export function intervalsOf(frame) {
  const events = eventsOf(frame);
  if (!isOrdered(events)) return null;

  /** @type {Map<OpView, number>} */
  const starts = new Map();
  /** @type {Map<OpView, number>} */
  const ends = new Map();
  let column = 0;
  for (const [n, { op, isRequest }] of events.entries()) {
    column += !isRequest && events[n - 1].isRequest ? SPACING.label : SPACING.gap;
    (isRequest ? starts : ends).set(op, column);
  }

  const intervals = frame.clients.flatMap(({ name, ops }, client) =>
    ops.map((op) => ({
      op,
      client,
      from: starts.get(op) ?? 0,
      to: ends.get(op) ?? Infinity,
      isFalse: frame.harm?.falseAnswers.some((answer) => answer.client === name && answer.seq === op.seq),
    })),
  );

  // A frame only has each client's latest operations, whose results may depend on the earlier ones.
  const isComplete = frame.clients.every(({ ops }) => (ops[0]?.seq ?? 1) === 1);
  const instants = instantsOf(isComplete ? intervals.filter(({ isFalse }) => !isFalse) : []);
  const missed = missedWrite(intervals);

  const bars = intervals.map(({ op, client, from, to, isFalse }) => ({
    client,
    from,
    to: ends.has(op) ? to : null,
    text: operationText(op),
    told: `${frame.clients[client].name}: ${operationText(op)}`,
    writes: false,
    role: isFalse ? "misfit" : op === missed ? "missed" : roleOf(op),
    effect: instants.has(op) ? 100 * Number(instants.get(op)) : null,
  }));

  const last = events.at(-1)?.isRequest ? SPACING.label : SPACING.gap;
  return {
    why: describe(frame, events),
    clients: frame.clients.map(({ name }) => name),
    bars,
    values: [],
    places: Math.max(MIN_COLUMNS, column + last),
    before: 0,
    after: 0,
  };
}

/** @param {OpView} op */
function roleOf(op) {
  if (responseTime(op) === null) return "open";
  return op.outcome === "failed" ? "failed" : "";
}

/**
 * Returns the last write that had finished when a read with a false result began, unless the read returned it.
 * @param {(import("./intervals-order.js").Interval & { isFalse?: boolean })[]} intervals
 */
function missedWrite(intervals) {
  const read = intervals.find(({ op, isFalse }) => isFalse && op.kind === "get");
  if (!read) return null;

  const { key, reply } = read.op;
  const writes = intervals.filter(
    ({ op, to }) => op.kind === "set" && op.key === key && op.outcome === "ok" && to < read.from,
  );
  const last = writes.sort((one, other) => one.to - other.to).at(-1)?.op;
  return last?.chip === `${key}=${reply}` ? null : last;
}

/**
 * Describes the picture for screen readers.
 * @param {Pick<Frame, "clients">} frame
 * @param {ReturnType<typeof eventsOf>} events
 */
function describe({ clients }, events) {
  const steps = events.map(({ op, isRequest }) => {
    const client = clients.find(({ ops }) => ops.includes(op))?.name;
    return isRequest ? `${client} starts ${op.text}` : `${client} finishes ${operationText(op)}`;
  });
  return `The operations in order of time: ${steps.join(", ")}.`;
}
