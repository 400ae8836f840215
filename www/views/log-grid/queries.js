// Fetches what the log grid needs beyond the frame: the earlier parts of long logs, and servers' variables.
//
// These queries cost more than a frame, so only one request is in flight at a time, and during playback they
// are spaced out. The previous results stay on screen in the meantime.

import { delay } from "../../ui/pending.js";
import { MAX_COLUMNS } from "./widths.js";

/** @import { Frame, Inside, ServerLog } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { Player } from "../player/player.js" */
/** @import { Grid } from "./model.js" */

/** The minimum pause between two requests during playback, in milliseconds. */
const PAUSE_MS = 80;
/** A slow request is followed by a pause this many times as long, so that playback keeps most of the time. */
const BACK_OFF = 4;

export class LogQueries {
  /** @type {ServerLog[]} */
  logs = [];
  /** @type {Inside[]} */
  insides = [];
  /**
   * The run that the results belong to.
   * @type {Player["info"]}
   */
  info = null;
  /** @type {{ player: Player, run: Player["run"], calls: Call[] } | null} */
  next = null;
  isBusy = false;
  /** The calls that were last requested, and the version of the run at that time. */
  asked = { calls: "", version: /** @type {unknown} */ (null) };

  /** @param {() => void} onchange called when new results have arrived */
  constructor(onchange) {
    this.onchange = onchange;
  }

  /**
   * Discards the results if they belong to another run.
   * @param {Pick<Player, "info">} player
   */
  follow({ info }) {
    if (info !== this.info) Object.assign(this, { info, logs: [], insides: [], next: null });
  }

  /**
   * Makes calls to `logs` and `inside`, unless they have already been made for this version of the run.
   * @param {Player} player
   * @param {Call[]} calls
   * @param {unknown} version an object that is replaced whenever the results may change
   */
  request(player, calls, version) {
    const asked = { calls: JSON.stringify(calls), version };
    // Imported logs and comparisons don't support these queries.
    if (player.isFixed || (asked.calls === this.asked.calls && asked.version === this.asked.version)) return;

    this.asked = asked;
    this.next = calls.length ? { player, run: player.run, calls } : null;
    if (!calls.length) Object.assign(this, { logs: [], insides: [] });
    if (!this.isBusy) this.send();
  }

  async send() {
    this.isBusy = true;
    while (this.next) {
      const { player, run, calls } = this.next;
      this.next = null;

      const began = performance.now();
      // The player reports the engine's failures.
      const results = await run.all(calls).catch(() => null);
      if (results) {
        const of = (/** @type {string} */ method) => results.filter((_, n) => calls[n][0] === method);
        this.logs = /** @type {ServerLog[]} */ (of("logs").flat());
        this.insides = /** @type {Inside[]} */ (of("inside"));
        this.onchange();
      }

      const pause = Math.max(PAUSE_MS, BACK_OFF * (performance.now() - began));
      if (player.isTicking) await new Promise((resolve) => delay(() => resolve(null), pause));
    }
    this.isBusy = false;
  }
}

/**
 * Returns the calls for the parts of the logs that the frame omits. The entries in view determine how many
 * columns fit, so the calls cover every column that could.
 * @param {Frame} frame
 * @param {Grid} grid
 * @param {number | null} start
 * @returns {Call[]}
 */
export function logCalls({ log }, { columns }, start) {
  if (log.from === 1) return [];
  if (start !== null) return [["logs", [start, MAX_COLUMNS]]];

  const early = columns.filter(({ from, to }) => from === to && from < log.from);
  if (early.length === 0) return [["logs", [1, 0]]];
  return early.map(({ from }) => ["logs", [from, 1]]);
}
