// The state machine that decides whether playback is running. The rest of the page only sends it events.

/**
 * `rests`: idle until something happens. `passes`: playing. `leads`: navigating to a position from which
 * playback may resume. `paused`: stopped by the user.
 * @typedef {"rests" | "passes" | "leads" | "paused"} State
 */

/**
 * Each event's target state and, if it is restricted, the states in which it applies.
 * @type {Record<string, { to: State, from?: State[] }>}
 */
const EVENTS = {
  play: { to: "passes" },
  go: { to: "leads" },
  stop: { to: "paused" },
  leave: { to: "rests" },
  act: { to: "passes", from: ["rests", "passes"] }, // acting while paused doesn't resume playback
  arrive: { to: "passes", from: ["leads"] },
  jump: { to: "rests", from: ["rests", "passes"] },
  rest: { to: "rests", from: ["rests", "passes", "leads"] },
};

export class Clock {
  /** @param {() => void} onchange */
  constructor(onchange) {
    this.onchange = onchange;
    /** @type {State} */
    this.state = "rests";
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
  get passes() {
    return this.state === "passes" && this.holds.length === 0;
  }

  /** True if playback is running or about to start. */
  get isPlaying() {
    return this.passes || this.state === "leads";
  }
}
