// Plays one run: it turns screen time into simulated time, and stops where the story or a target says so.

import { Superseded } from "../../../engine/errors.js";
import { Pacing } from "./pacing.js";
import { StoryPace } from "./story-pace.js";

/** @import { Frame, TimelineWindow } from "../../../engine/types" */

/** The cap on one animation frame's duration, in milliseconds. A longer frame means the page was hidden. */
export const MAX_FRAME_MS = 100;

export class Playback {
  pacing = new Pacing();
  storyPace = new StoryPace();
  /**
   * Where playback should stop next, passing any story steps on the way.
   * @type {{ isThere: (frame: Frame) => boolean, arrive: (isThere: boolean) => void } | null}
   */
  target = null;

  /** True while a tick is waiting for the engine. */
  #busy = false;
  /** Screen time that hasn't been played yet, in milliseconds. */
  #pendingMs = 0;

  /**
   * @param {import("../player.js").Player} player
   * @param {import("./clock.js").Clock} clock
   */
  constructor(player, clock) {
    this.player = player;
    this.run = player.run;
    this.clock = clock;
    this.pacing.isShared = this.run.info?.comparison !== undefined;
  }

  /** Stops playback, because the playhead is about to jump. */
  interrupt() {
    this.clock.send("jump");
    this.endTarget(false);
    this.storyPace.headFor(null);
  }

  /**
   * Settles the pending `playTo`, because the target was either reached or abandoned.
   * @param {boolean} isThere
   */
  endTarget(isThere) {
    const target = this.target;
    this.target = null;
    target?.arrive(isThere);
  }

  /**
   * Advances playback by some screen time. Only one request is in flight at a time; the next tick makes up
   * for the wait.
   * @param {number} ms
   */
  async tick(ms) {
    this.#pendingMs = Math.min(this.#pendingMs + ms, MAX_FRAME_MS);
    if (!this.player.isTicking || this.#busy || !this.run.frame) return;

    const elapsedMs = this.#pendingMs * this.player.speed;
    this.#pendingMs = 0;
    if (!this.storyPace.pass(elapsedMs, this.run.frame, this.run.info)) return;

    this.#busy = true;
    try {
      await (this.run.scale === "time" ? this.#tickTime(elapsedMs) : this.#tickSteps(elapsedMs));
    } catch (error) {
      if (!(error instanceof Superseded)) this.clock.send("stop");
      throw error;
    } finally {
      this.#busy = false;
    }
  }

  /** @param {number} ms */
  async #tickTime(ms) {
    await this.#lookAhead();
    if (!this.player.isTicking) return;

    const goal = this.#timeAfter(ms);
    if (this.#advanceClock(goal)) return;

    const before = this.run.frame;
    const history = this.run.historyCalls(this.run.tailStart, Math.max(this.run.visited.time, goal));
    const [reached, frame, ...answers] = await this.run.all([["run", [goal]], ["frame"], ...history]);
    const shown = /** @type {Frame} */ (frame);
    if (this.run.frame !== before) return; // the user moved elsewhere in the meantime

    this.run.setFrame(shown);
    this.run.setHistory(answers);

    this.#stopIfArrived(shown, before, Number(reached) === goal);
    if (shown.pause) await this.run.refresh();
    else this.player.changed();
  }

  /**
   * Returns the simulated time reached after `ms` of screen time, without passing the next story step.
   * @param {number} ms
   */
  #timeAfter(ms) {
    const { at } = this.run;
    const pacing = this.pacing;
    const { stretch } = this.storyPace;
    const end = stretch?.end.at ?? Number.POSITIVE_INFINITY;
    const hurry = stretch ? stretch.speedUpFor(pacing.between(at, end)) : 1;
    const goal = Math.round(pacing.advance(at, ms * hurry));
    return Math.max(at + 1, Math.min(goal, Math.max(end, at + 1), this.player.deadline));
  }

  /**
   * Advances the clock without calling the engine, provided no event is due before `goal`.
   * @param {number} goal
   * @returns {boolean} false if an event may be due by then
   */
  #advanceClock(goal) {
    const { frame } = this.run;
    if (!frame || frame.pause || (frame.nextAt !== null && frame.nextAt <= goal)) return false;
    frame.at = goal;
    this.run.advanceClock(goal);
    this.run.setFrame(frame);
    this.#stopIfArrived(frame, frame, true);
    this.player.onchange();
    return true;
  }

  /** @param {number} ms */
  async #tickSteps(ms) {
    const before = this.run.frame;
    // With a rule off, only the turning points that lead to the violation are shown.
    const call = before && this.storyPace.nextMove(ms, before, this.run.isWithoutRule);
    if (!call) return;

    const view = this.run.viewCalls();
    const [answer, frame, ...answers] = await this.run.all([call, ["frame"], ...view]);
    const hasMoved = answer !== false;
    if (this.run.frame !== before) return; // the user moved elsewhere in the meantime

    const shown = /** @type {Frame} */ (frame);
    this.run.setFrame(shown);
    this.#stopIfArrived(shown, before, hasMoved);
    await this.run.showView(view, answers);
  }

  /**
   * Stops playback at the end of the run, at a story pause or at the target. A run with a rule off also stops
   * once it has replayed the whole script, so that the user can find the way back.
   * @param {Frame} frame
   * @param {Frame | null} before
   * @param {boolean} hasMoved false if the run couldn't advance as far as requested
   */
  #stopIfArrived(frame, before, hasMoved) {
    const isPlayedOut = this.run.isWithoutRule && frame.scriptDone && !before?.scriptDone && !before?.pause;
    const isThere = this.target?.isThere(frame) === true;
    if (!hasMoved || frame.pause || isPlayedOut || isThere) this.clock.send("stop");
    if (isThere) this.endTarget(true);
  }

  /** Fetches the beats (periods of activity) around the playhead. */
  async #lookAhead() {
    const wanted = this.pacing.rangeToFetch(this.run.at, this.storyPace.stretch?.end.at);
    if (!wanted) return;

    const { from, to } = wanted;
    const [, window] = await this.run.all([
      ["ahead", [to]],
      ["window", [from, to, 1, "time"]],
    ]);
    this.pacing.setBeats(from, to, /** @type {TimelineWindow} */ (window).beats);
  }
}
