// Finds an instant for each client operation, in an order that explains the results. Whether a history is
// linearizable is for the engine's checker to say: this only illustrates a story's few reads and writes.

/** @import { OpView } from "../../engine/types" */

/**
 * An operation and its extent on the time axis. `to` is infinite while it has no definite result.
 * @typedef {{ op: OpView, from: number, to: number }} Interval
 */

/** The search takes exponential time at worst, and a longer history wouldn't be legible anyway. */
const MAX_OPERATIONS = 12;

/**
 * Returns the instant at which each finished operation takes effect. It's empty if no order explains the results,
 * or if there are operations other than `get` and `set`.
 * @param {Interval[]} intervals
 * @returns {Map<OpView, number>}
 */
export function instantsOf(intervals) {
  const isSimple = intervals.every(({ op }) => op.kind === "get" || op.kind === "set");
  if (!isSimple || intervals.length > MAX_OPERATIONS) return new Map();

  // A read without a result says nothing, but an unfinished write may be what another client has read.
  const relevant = intervals.filter(
    ({ op }) => op.outcome === "ok" || (op.kind === "set" && op.outcome !== "failed"),
  );
  const order = orderOf(relevant, new Map()) ?? [];

  // Operations that must precede the same response share the time until then evenly.
  const deadlines = order.map((_, n) => Math.min(...order.slice(n).map(({ to }) => to)));
  let previous = 0;
  return new Map(
    order.map(({ op, from }, n) => {
      const start = Math.max(from, previous);
      const sharing = deadlines.slice(n).filter((deadline) => deadline === deadlines[n]).length;
      previous = start + (deadlines[n] - start) / (sharing + 1);
      return [op, previous];
    }),
  );
}

/**
 * Returns an order in which every read sees the latest write, or null if there is none.
 * @param {Interval[]} remaining
 * @param {Map<string, string>} writes the latest write to each key so far, as the text of its chip
 * @returns {Interval[] | null}
 */
function orderOf(remaining, writes) {
  const deadline = Math.min(...remaining.map(({ to }) => to));
  if (deadline === Infinity) return [];

  // Trying the earliest response first leaves out the unfinished writes that nobody has seen.
  const candidates = remaining.filter(({ from }) => from < deadline).sort((a, b) => a.to - b.to);
  for (const next of candidates) {
    const { kind, key, chip, reply, replyKind } = next.op;
    const seen = replyKind === "missing" ? undefined : `${key}=${reply}`;
    if (kind === "get" && seen !== writes.get(key)) continue;

    const others = remaining.filter((interval) => interval !== next);
    const rest = orderOf(others, kind === "set" ? new Map(writes).set(key, chip) : writes);
    if (rest) return [next, ...rest];
  }
  return null;
}
