// Turns a run's client operations into the bars of a history.

import { operationText } from "../../ui/format.js";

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
 * Returns the clients' operations as a history without a linearization, or null if their order isn't known.
 * @param {Pick<Frame, "clients">} frame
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

  const bars = frame.clients.flatMap(({ name, ops }, client) =>
    ops.map((op) => ({
      client,
      from: starts.get(op) ?? 0,
      to: ends.get(op) ?? null,
      text: operationText(op),
      told: `${name}: ${operationText(op)}`,
      writes: false,
      role: ends.has(op) ? (op.outcome === "failed" ? "failed" : "") : "open",
      effect: null,
    })),
  );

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
