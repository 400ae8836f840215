// Steps a figure through its story or, if it doesn't have one, through its key events.

import { isManual } from "../../engine/manual-mode.js";
import { prefersReducedMotion } from "../../ui/media-queries.js";
import { toStep } from "../../views/player/controls.js";
import { withActions } from "../../views/player/story/key-steps.js";
import { onlyChangesView, stepAt } from "../../views/player/story/story.js";
import { figureChooser } from "./step-tables.js";

/** @import { Feed, Frame, KeyEvent, TimelineWindow } from "../../engine/types" */
/** @import { Cursor } from "../../views/player/cursor.js" */
/** @import { Figure } from "./figure.js" */

/**
 * A move that has started. `arrival` resolves once it's over, to false if there was no step to go to. It's wrapped so
 * that the move's turn ends without waiting for playback.
 * @typedef {{ arrival: boolean | Promise<boolean> }} Departure
 */

/** How far the run is simulated beyond the cursor to find its key events, in microseconds. */
const HORIZON = 30_000_000;
/** More events than happen in that time. */
const ALL_AHEAD = 1_000_000;
/** The most key events that are considered on either side of the cursor. */
const MAX_EVENTS = 200;

export class FigureSteps {
  /**
   * The key events that serve as the steps of a run without a story.
   * @type {Pick<KeyEvent, "at" | "position">[]}
   */
  events = [];
  /** True if the run that was opened has actions of its own. */
  isScripted = false;
  /** True if its leaders commit a no-op, which takes up a column of the logs in every term. */
  hasNoOps = false;
  /** The run's revision when it was opened. */
  opened = 0;
  /** @type {{ revision: number, position: number } | null} where the next key event was found not to exist */
  end = null;

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
  }

  /** Finds the steps of a run that is opening. */
  async onRunOpened() {
    const { run } = this.figure;
    Object.assign(this, new FigureSteps(this.figure));
    this.opened = run.revision;
    if (this.hasStory || !this.canFindEvents) return;

    const { events, actions } = await this.lookAhead();
    const story = figureChooser.storyOf(withActions(events, actions));
    this.events = figureChooser.inSteps(story).map((step) => step[step.length - 1]);
    this.isScripted = actions.length > 0;
    this.hasNoOps = events.some(({ content }) => content === "noop");
  }

  get hasStory() {
    return this.figure.story.steps.length > 0;
  }

  /**
   * False for runs in which nothing happens by itself, and for those that are too slow to simulate far ahead.
   */
  get canFindEvents() {
    const { player, program } = this.figure;
    const { frame } = player;
    return frame !== null && !player.isFixed && !program && !isManual(frame) && !frame.attempt;
  }

  /** True if the user has acted, so that the steps no longer describe the run. */
  get hasLeftSteps() {
    const { story, run } = this.figure;
    return this.hasStory ? !story.onStory : this.opened !== run.revision;
  }

  /** True if Next leads to a key event, rather than to a step of the story. */
  get followsEvents() {
    const { story, player, cameFrom } = this.figure;
    return story.isFree && this.canFindEvents && !player.isWithoutRule && !cameFrom;
  }

  /** The steps as the slider needs them. A key event's `line` is its index. */
  get list() {
    if (this.hasStory) return this.figure.story.steps;
    return this.hasLeftSteps ? [] : this.events.map((_, line) => ({ line }));
  }

  /** The index of the current step, or −1 before the first. */
  get now() {
    const { story, player } = this.figure;
    if (this.hasStory) return story.now;
    return this.events.findLastIndex(({ position }) => position <= (player.frame?.position ?? 0));
  }

  get isAtStep() {
    const { frame } = this.figure.player;
    if (!frame || this.hasLeftSteps) return false;
    return this.hasStory
      ? frame.pause !== null || frame.scriptDone
      : this.events[this.now]?.position === frame.position;
  }

  /** True if there is no further step. */
  get isAtEnd() {
    const { story, player, run } = this.figure;
    if (this.hasStory && !this.hasLeftSteps) return story.isOver;
    if (!this.canFindEvents) return false;
    if (!this.hasLeftSteps) return this.now === this.events.length - 1;
    return this.end?.revision === run.revision && (player.frame?.position ?? 0) >= (this.end?.position ?? 0);
  }

  /**
   * Jumps to a step.
   * @param {Cursor} cursor
   * @param {number} index
   */
  async goTo(cursor, index) {
    const { story, live } = this.figure;
    live.handBack();
    if (this.hasStory) await toStep(cursor, story.steps[index].line);
    else await cursor.seekMoment(this.events[index]);
  }

  /**
   * @param {Cursor} cursor
   * @param {number} step the host page's number for a step, starting at 1
   */
  async goToNumber(cursor, step) {
    const { length } = this.list;
    if (length === 0) throw new Error("This run doesn't have any steps.");
    if (!Number.isInteger(step) || step < 1 || step > length)
      throw new Error(`There is no step ${String(step)}: pass a whole number from 1 to ${length}.`);

    this.figure.story.autoplay = false;
    await this.goTo(cursor, step - 1);
  }

  /**
   * Starts playing to the next step. If the last call is still on its way there, it jumps instead.
   * @param {Cursor} cursor
   * @returns {Promise<Departure>}
   */
  async startNext(cursor) {
    const { story } = this.figure;
    story.autoplay = false;
    if (this.followsEvents) return this.#startNextEvent(cursor);
    if (!this.hasStory) return { arrival: Boolean(await cursor.next()) };
    if (this.isAtEnd) return { arrival: false };

    const index = Math.min(story.now + 1, story.steps.length - 1);
    const isLast = index === story.now;
    const { pause } = story;
    const jumps = this.hasLeftSteps || this.skipsPlayback || (pause !== null && onlyChangesView(pause));
    if (jumps && (!isLast || this.hasLeftSteps)) {
      await this.goTo(cursor, index);
      return { arrival: true };
    }

    if (pause) await Promise.all([cursor.locateNextSteps(), cursor.passPause()]);
    return { arrival: this.#playToStep(index, isLast).then(() => true) };
  }

  /** True if a step should appear at once, because nobody would want to watch the way there. */
  get skipsPlayback() {
    const { player, away } = this.figure;
    return player.hasTarget || away || prefersReducedMotion();
  }

  /**
   * @param {number} index
   * @param {boolean} isLast true to play what follows the story's last step
   */
  async #playToStep(index, isLast) {
    const { player, story } = this.figure;
    const hasReached = (/** @type {Frame} */ { line, pause }) => stepAt(story.steps, line, pause) >= index;
    const isThere = (/** @type {Frame} */ frame) =>
      frame.pause !== null || frame.scriptDone || (!isLast && !story.steps[index].waits && hasReached(frame));

    const hasArrived = player.frame !== null && (isThere(player.frame) || (await player.playTo(isThere)));
    if (!hasArrived || !player.frame) return;

    // A caption without a pause has no exact end, and a step may have several pauses.
    if (!isLast && !(player.frame.pause && hasReached(player.frame)))
      await player.move((cursor) => this.goTo(cursor, index));
  }

  /**
   * @param {Cursor} cursor
   * @returns {Promise<Departure>}
   */
  async #startNextEvent(cursor) {
    const { player, run } = this.figure;
    const jumps = this.skipsPlayback;
    const { position } = cursor.frame;
    const events = this.hasLeftSteps ? (await this.lookAhead()).events : this.events;
    const event = events.find((one) => one.position > position);
    if (!event) {
      this.end = { revision: run.revision, position };
      this.figure.stopTime();
      player.changed();
      return { arrival: false };
    }

    if (!jumps) return { arrival: player.playToMoment(event).then(() => true) };
    await cursor.seekMoment(event);
    return { arrival: true };
  }

  /** Returns to the previous key event, or to the start. */
  back() {
    return this.figure.player.move(async (cursor) => {
      const event = this.events.findLast((one) => one.position < cursor.frame.position);
      await (event ? cursor.seekMoment(event) : cursor.seek(0));
    });
  }

  /** Returns the run's actions and its key events, oldest first, including those that are still to come. */
  async lookAhead() {
    const { player, run } = this.figure;
    const until = player.at + HORIZON;
    const [, window, feed] = await run.all([
      ["ahead", [until]],
      ["window", [0, until, 1, "time"]],
      ["feed", [(player.frame?.position ?? 0) + ALL_AHEAD, MAX_EVENTS]],
    ]);

    const { later, events } = /** @type {Feed} */ (feed);
    return {
      events: [...later, ...events].reverse(),
      actions: /** @type {TimelineWindow} */ (window).actions,
    };
  }
}
