// Computes the positions and colours of the bars in a client history. The engine measures time in columns,
// which it calls `places`; this module converts them to pixels.

import { HUES } from "../../ui/colour.js";

/** @import { HistoryBar, HistoryPicture } from "../../engine/types" */

/** The height of a row and of a bar, in pixels. */
export const ROW = 44;
export const BAR = 28;
/** How much of an unanswered operation is drawn as a bar, in columns. The rest is a dotted line. */
const OPEN = 2.2;
/** The minimum and maximum width of a column, in pixels. */
const MIN_COLUMN = 34;
const MAX_COLUMN = 92;

/**
 * An operation's bar. A hue of 0 means no colour.
 * @typedef {HistoryBar & { x: number, width: number, row: number, hue: number, value: string }} Bar
 */
/** @typedef {{ x: number, width: number, value: string, hue: number }} Stretch */
/**
 * The point at which an operation takes effect.
 * @typedef {{ x: number, bar: Bar }} Dot
 */

/**
 * Lays out the rows, the bars and the key's values. Each value gets its own colour, so that it's easy to see
 * where it was written and read.
 * @param {HistoryPicture} picture
 * @param {number} room the width available without scrolling
 */
export function layOut({ clients, bars: all, values, places }, room) {
  const columnWidth = Math.min(MAX_COLUMN, Math.max(MIN_COLUMN, room / places));
  // Without values, the rows keep their order, so that a story's bars don't jump when a result is false.
  const rows = values.length > 0 ? rowsOf(clients, all) : clients.map((_, client) => client);

  /** @type {string[]} */
  const known = [];
  /** @param {string | null} value */
  const hueOf = (value) => {
    if (value === null) return 0;
    if (!known.includes(value)) known.push(value);
    return 1 + (known.indexOf(value) % HUES);
  };

  /** @type {Stretch[]} */
  const stretches = values.map(({ from, value }, n) => {
    const end = n + 1 < values.length ? values[n + 1].from / 100 : lastKnown(all, places);
    return {
      x: (from / 100) * columnWidth,
      width: Math.max(0, end - from / 100) * columnWidth,
      value: value ?? "nothing",
      hue: hueOf(value),
    };
  });

  const bars = all.map((bar) => {
    const at = bar.effect ?? (bar.role === "misfit" ? Number.POSITIVE_INFINITY : -1);
    const there = values.findLast(({ from }) => from <= at)?.value ?? null;
    return {
      ...bar,
      x: bar.from * columnWidth,
      width: (endOf(bar, places) - bar.from) * columnWidth,
      row: rows.indexOf(bar.client),
      hue: bar.effect === null ? 0 : hueOf(there),
      value: there ?? "nothing",
    };
  });

  const dots = bars.flatMap((bar) =>
    bar.effect === null ? [] : [{ x: (bar.effect / 100) * columnWidth, bar }],
  );

  return {
    width: Math.max(room, places * columnWidth),
    clients: rows.map((client) => clients[client]),
    stretches,
    bars,
    /**
     * The dots in linearization order.
     * @type {Dot[]}
     */
    dots: dots.sort((one, other) => one.x - other.x),
  };
}

/**
 * Returns the end of a bar. An unanswered operation extends at least until it takes effect.
 * @param {HistoryBar} bar
 * @param {number} places
 */
function endOf({ from, to, effect }, places) {
  return to ?? Math.min(places, Math.max(from + OPEN, (effect ?? 0) / 100 + 0.4));
}

/**
 * Returns the last column in which the key's value is known: the result that fits no order, if there is one.
 * @param {HistoryBar[]} bars
 * @param {number} places
 */
function lastKnown(bars, places) {
  return bars.find(({ role }) => role === "misfit")?.to ?? places;
}

/**
 * Orders the clients so that the ones involved in a contradiction come first, next to the values.
 * @param {string[]} clients
 * @param {HistoryBar[]} bars
 */
function rowsOf(clients, bars) {
  /** @param {number} client */
  const rank = (client) => {
    const roles = bars.filter((bar) => bar.client === client).map(({ role }) => role);
    return roles.includes("misfit") ? 0 : roles.includes("witness") ? 1 : 2;
  };
  return clients.map((_, client) => client).sort((one, other) => rank(one) - rank(other));
}
