// The moves through a run. The only way to get a cursor is to take a turn in the player's queue (`Player.move`), so
// two moves never overlap, however many calls each one takes.

import { seekCall } from "../../engine/bookmark.js";
import { openingCall } from "../../engine/remote-run.js";
import { previewLines, visit } from "./story/preview.js";
import { linesAfter } from "./time/story-pace.js";

/** @import { Call } from "../../engine/worker-host.js" */
/** @import { Frame, Info } from "../../engine/types" */

/** @typedef {{ at: number, position: number }} Moment */

export class Cursor {
  #playback;

  /** @param {import("./time/playback.js").Playback} playback */
  constructor(playback) {
    this.#playback = playback;
    this.run = playback.run;
    this.info = /** @type {Info} */ (this.run.info);
  }

  get frame() {
    return /** @type {Frame} */ (this.run.frame);
  }

  /**
   * Stops playback, makes calls that move the playhead and shows the result.
   * @param {Call[]} calls none to fetch the current moment again
   */
  go(...calls) {
    this.#playback.interrupt();
    return this.run.request(...calls);
  }

  /**
   * Like `go`, but forgets what lay ahead, because the calls may switch branches or rewind a story.
   * @param {Call[]} calls
   */
  async jump(...calls) {
    const { position } = this.frame;
    await this.go(...calls);
    await this.#forgetFuture(position);
  }

  /**
   * Changes the run. The clock is held until the engine responds, so that the response matches what is on screen.
   * @param {Call[]} calls
   */
  async act(...calls) {
    const { clock, storyPace } = this.#playback;
    const { position } = this.frame;
    storyPace.headFor(null);

    clock.hold("action");
    try {
      await this.run.requestChange(calls);
      await this.#forgetFuture(position); // switching a rule may rewind the run
    } finally {
      clock.release("action");
    }
  }

  /**
   * Counts the run as visited up to a time, without moving the playhead.
   * @param {number} time
   */
  async showFuture(time) {
    const until = Math.max(this.frame.at, time);
    const [, end] = /** @type {Frame[]} */ (await visit(this, [["seekTime", [until]], ["frame"]]));
    await this.run.setVisited({ time: end.at, steps: end.position });
  }

  /**
   * Stops playback, and puts another scenario or branch in the engine. Nothing is shown until the next move.
   * @param {Call} call
   */
  async replace(call) {
    const { run } = this;
    this.#playback.interrupt();
    await run.all([call]);

    this.#playback.pacing.clearBeats();
    run.losses.forget();
    run.visited = { time: 0, steps: 0 };
  }

  /** Replaces the run with the scenario that it was opened from, without any branches. */
  reopen() {
    return this.replace(openingCall(this.run.source));
  }

  /** @param {number} from the position before the move */
  async #forgetFuture(from) {
    const { at, position } = this.frame;
    this.#playback.pacing.clearBeats();
    if (position < from) await this.run.setVisited({ time: at, steps: position });
  }

  /** @param {number} position */
  seek(position) {
    return this.go(["seek", [position]]);
  }

  /** @param {number} at */
  seekTime(at) {
    return this.go(["seekTime", [at]]);
  }

  /** @param {import("../../engine/bookmark.js").Bookmark} bookmark */
  seekBookmark(bookmark) {
    return this.go(seekCall(bookmark));
  }

  /** @param {Moment} moment in the ending that is on screen */
  seekMoment({ at, position }) {
    return this.seekBookmark({ at, position, inEnding: this.frame.inEnding });
  }

  /** @param {number} line a line of the story */
  seekLine(line) {
    return this.jump(["seekLine", [line]]);
  }

  /** @param {number} at the time to run until, unless the story pauses first */
  runTo(at) {
    return this.go(["run", [at]]);
  }

  /** Moves by one event, or to the next one that shows something new. Resolves to false if there is none. */
  async step(isForward = true, skipsRepeats = false) {
    const { line } = this.frame;
    this.#playback.interrupt();
    const hasMoved = await this.goWithoutRedraw(
      skipsRepeats ? ["skipBroadcast", [isForward]] : [isForward ? "step" : "stepBack"],
    );

    // Passing a line of the script may have added an action to the history.
    await (this.frame.line === line ? this.run.refreshAfterStep() : this.run.refresh());
    return hasMoved;
  }

  /** @param {Call} call a move that isn't shown until the run is refreshed */
  async goWithoutRedraw(call) {
    const [result, frame] = await this.run.all([call, ["frame"]]);
    this.run.setFrame(/** @type {Frame} */ (frame));
    return result;
  }

  /** Returns to where the user left the story. */
  toStory() {
    return this.jump(["toStory"]);
  }

  /** Passes the story's pause, and stays at the same event. */
  proceed() {
    return this.jump(["proceed"]);
  }

  /** Passes the story's pause. If its next action is due right now, the next frame shows it. */
  passPause() {
    const { pause, at } = this.frame;
    const runsDue = this.run.scale === "time" && !["back", "without", "restore"].includes(pause?.does ?? "");
    return runsDue ? this.jump(["proceed"], ["run", [at]]) : this.proceed();
  }

  /** Returns to the moment before the user's last action. The run with that action is kept as a branch. */
  async undo() {
    const { userActions: last, storyWaits } = this.frame;
    if (!last) return;
    if (last.hasLeftStory && storyWaits) return this.toStory();

    // If the action directly followed an event, running up to its time could play others that share that time.
    this.#playback.interrupt();
    const [, before] = await this.run.all([["seek", [last.position]], ["frame"]]);
    /** @type {Call[]} */
    const wait = /** @type {Frame} */ (before).at < last.at ? [["run", [last.at]]] : [];
    await this.jump(["leave"], ...wait);
  }

  /** @param {boolean} turning */
  next(turning = false) {
    return this.go(["nextMoment", [turning]]);
  }

  /** @param {boolean} turning */
  previous(turning = false) {
    return this.go(["previousMoment", [turning]]);
  }

  /** Seeks to the furthest position visited. In manual mode, it seeks to the end of the script. */
  async last() {
    await this.seekMoment({ at: this.run.visited.time, position: this.run.visited.steps });
    if (this.info.byHand) await this.runTo(this.frame.at);
  }

  /**
   * At a story's pause, finds the steps up to the next one, so that playback can be paced to reach them. It needn't
   * be awaited before the move that passes the pause, which saves a round trip.
   */
  async locateNextSteps() {
    const { pause } = this.frame;
    if (pause) await this.locateLines(linesAfter(this.info.story, pause.line));
  }

  /**
   * Finds the moments of some story lines, and returns all that are known.
   * @param {number[]} lines
   */
  async locateLines(lines) {
    const { storyPace } = this.#playback;
    const unknown = lines.filter((line) => !storyPace.marks.has(line));
    if (this.frame.onStory) storyPace.recordMarks(unknown, await previewLines(this, unknown));
    return storyPace.marks;
  }
}
