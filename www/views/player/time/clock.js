// The state machine that decides whether playback is running. Only the player sends it events.

/**
 * A `started` clock ticks unless it is held. An `idle` clock starts when the user acts, but one that they have `paused`
 * doesn't. While it is `seeking`, the playhead is moving to a position from which playback may resume.
 * @typedef {"idle" | "started" | "seeking" | "paused"} State
 */

/**
 * Each event's target state and, if it is restricted, the states in which it applies.
 * @type {Record<string, { to: State, from?: State[] }>}
 */
const EVENTS = {
  play: { to: "started" },
  go: { to: "seeking" },
  pause: { to: "paused" },
  reset: { to: "idle" },
  playUnlessPaused: { to: "started", from: ["idle", "started"] },
  arrive: { to: "started", from: ["seeking"] },
  jump: { to: "idle", from: ["idle", "started"] },
  stop: { to: "idle", from: ["idle", "started", "seeking"] },
};

export class Clock {
  /** @param {() => void} onchange */
  constructor(onchange) {
    this.onchange = onchange;
    /** @type {State} */
    this.state = "idle";
    /**
     * The reasons why playback is temporarily held, such as an open menu or a pending engine response.
     * @type {string[]}
     */
    this.holds = [];
  }

  /** @param {keyof typeof EVENTS} event */
  send(event) {
    const { to, from } = EVENTS[event];
    if (from && !from.includes(this.state)) return;
    this.state = to;
    this.onchange();
  }

  /**
   * Holds playback until the matching `release`.
   * @param {string} name
   */
  hold(name) {
    this.holds = [...this.holds, name];
    this.onchange();
  }

  /** @param {string} name */
  release(name) {
    const index = this.holds.indexOf(name);
    this.holds = this.holds.filter((_, n) => n !== index);
    this.onchange();
  }

  /** True while simulated time is advancing on screen. */
  get isTicking() {
    return this.state === "started" && this.holds.length === 0;
  }

  /** True if the clock is ticking, or a move is in progress after which it may. */
  get isPlaying() {
    return this.isTicking || this.state === "seeking";
  }
}
