// Converts between simulated time and screen time. While a state-changing message is in flight (a "beat"),
// playback is slow and constant. Between beats it speeds up to keep the wait short. The pace depends only on
// the run.

/** Screen milliseconds per simulated microsecond during a beat. A 30 ms message is visible for 0.8 s. */
export const SLOW = 800 / 30_000;
/** The fraction of real time at which a constant-rate run plays at normal speed. */
export const EVEN_RATE = 4 / (1_000 * SLOW);
/** The maximum screen time between beats, in milliseconds. */
const QUIET_MS = 1_200;
/** A gap longer than this many microseconds means the cluster is idle. */
const IDLE_GAP = 5_000_000;
/** The rate for an idle cluster: 0.6 s of simulated time per `QUIET_MS`. */
const IDLE_RATE = QUIET_MS / 600_000;
/** How far around the cursor the beats must be known, and how far ahead they are fetched. */
const MARGIN = IDLE_GAP;
export const AHEAD = 2 * IDLE_GAP;

export class Pacing {
  /** True to play at a constant rate. */
  even = false;
  /**
   * True for side-by-side runs, which also play at a constant rate so that durations can be compared by eye.
   */
  isShared = false;
  /** @type {[number, number][]} the known beats between `from` and `to` */
  beats = [];
  from = 0;
  to = -1;

  /** Clears the known beats, because the run has changed. */
  clearBeats() {
    this.beats = [];
    this.from = 0;
    this.to = -1;
  }

  /**
   * Returns the range of beats to fetch before playback can continue, or null if enough are known.
   * @param {number} at
   * @param {number} [end] a time that the range must reach
   */
  rangeToFetch(at, end = 0) {
    if (this.even || this.isShared) return null;
    if (this.from <= Math.max(0, at - MARGIN) && this.to >= Math.max(at + MARGIN, end)) return null;
    const begun = at - (at % MARGIN);
    return { from: Math.max(0, at - MARGIN), to: Math.max(begun + AHEAD, end) };
  }

  /**
   * @param {number} from
   * @param {number} to how far the run has been simulated
   * @param {Float64Array} beats rows of [from, to]
   */
  setBeats(from, to, beats) {
    this.from = from;
    this.to = to;

    /** @type {[number, number][]} */
    const merged = [];
    for (let n = 0; n + 1 < beats.length; n += 2) {
      const [start, end] = [beats[n], beats[n + 1]];
      const last = merged.at(-1);
      if (last && start <= last[1]) last[1] = Math.max(last[1], end);
      else merged.push([start, end]);
    }
    this.beats = merged;
  }

  /**
   * Returns the rate in screen milliseconds per microsecond, and the time until which it applies.
   * @param {number} at
   * @returns {{ rate: number, until: number }}
   */
  rateAt(at) {
    if (this.even || this.isShared) return { rate: SLOW / 4, until: Number.POSITIVE_INFINITY };

    let from = Number.NEGATIVE_INFINITY;
    for (const [start, end] of this.beats) {
      if (at < start) return { rate: quietRate(Math.max(from, 0), start), until: start };
      if (at < end) return { rate: SLOW, until: end };
      from = end;
    }
    return { rate: IDLE_RATE, until: Math.max(at + 1, this.to) };
  }

  /**
   * Returns the simulated time reached after some screen time.
   * @param {number} at
   * @param {number} ms screen time, already multiplied by the playback speed
   */
  advance(at, ms) {
    let now = at;
    let remainingMs = ms;
    for (let guard = 0; guard < 1_000 && remainingMs > 0; guard++) {
      const { rate, until } = this.rateAt(now);
      const needed = (until - now) * rate;
      if (needed > remainingMs) return now + remainingMs / rate;
      remainingMs -= needed;
      now = until;
    }
    return now;
  }

  /**
   * Returns the screen time between two simulated times, in milliseconds.
   * @param {number} from
   * @param {number} to
   */
  between(from, to) {
    let now = from;
    let ms = 0;
    for (let guard = 0; guard < 1_000 && now < to; guard++) {
      const { rate, until } = this.rateAt(now);
      const end = Math.min(until, to);
      ms += (end - now) * rate;
      now = end;
    }
    return ms;
  }
}

/**
 * @param {number} from
 * @param {number} to
 */
function quietRate(from, to) {
  const gap = to - from;
  if (gap > IDLE_GAP) return IDLE_RATE;
  return Math.min(SLOW, QUIET_MS / Math.max(1, gap));
}
