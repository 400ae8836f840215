// Keeps a copy of the screen up to date, such as the link in the address bar. A change is saved at once, because a page
// can't save anything while it reloads. Only continuous changes and bursts have to wait.

import { delay, track } from "./pending.js";

/** How often a continuous change is saved, in milliseconds. */
const CONTINUOUS_MS = 2_000;
/** Changes that follow a save this closely, as from a key that is held down, wait for a pause. Saving would slow them. */
const RAPID_MS = 120;
/** After this many saves in a row, they are `REFILL_MS` apart. Safari allows 100 changes to the history in 30 seconds. */
const BURST = 30;
const REFILL_MS = 500;

export class Saver {
  /** @type {import("./pending.js").Delay | null} */
  #timer = null;
  #savedAt = Number.NEGATIVE_INFINITY;
  /** The time of the latest save, or of the latest change that had to wait. */
  #busyAt = Number.NEGATIVE_INFINITY;
  /** The time by which the saves so far would have been made, had they been `REFILL_MS` apart. */
  #spentUntil = 0;
  /** @type {Promise<void> | null} the latest save, until it has finished */
  #latest = null;
  /** True if the latest save is waiting for the one before it, and so will include any further change. */
  #isQueued = false;

  /** @param {() => Promise<boolean>} save resolves to false if there was nothing new to save */
  constructor(save) {
    this.save = save;
  }

  /** @param {boolean} [isContinuous] true for playback and scrubbing */
  onChange(isContinuous = false) {
    if (isContinuous) {
      this.#timer ??= delay(() => this.saveNow(), CONTINUOUS_MS);
      return;
    }

    const now = performance.now();
    const isRapid = now - this.#busyAt < RAPID_MS && now - this.#savedAt < CONTINUOUS_MS;
    const wait = Math.max(isRapid ? RAPID_MS : 0, this.#spentUntil - (BURST - 1) * REFILL_MS - now);
    if (wait === 0) {
      this.saveNow();
      return;
    }

    this.#busyAt = now;
    this.#timer?.cancel();
    this.#timer = delay(() => this.saveNow(), wait);
  }

  /** Saves without waiting, and resolves once that is done. Saves never overlap, so a slow one can't undo a later one. */
  saveNow() {
    this.#timer?.cancel();
    this.#timer = null;
    if (this.#latest && this.#isQueued) return this.#latest;

    this.#isQueued = true;
    const saving = track(this.#saveAfter(this.#latest)).finally(() => {
      if (this.#latest === saving) this.#latest = null;
    });
    this.#latest = saving;
    return saving;
  }

  /** @param {Promise<void> | null} earlier */
  async #saveAfter(earlier) {
    await Promise.allSettled([earlier]);
    this.#isQueued = false;
    if (!(await this.save())) return;

    this.#savedAt = performance.now();
    this.#busyAt = this.#savedAt;
    this.#spentUntil = Math.max(this.#spentUntil, this.#savedAt) + REFILL_MS;
  }
}
