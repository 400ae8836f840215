// The player controls playback of a run: playing, pausing, seeking and stepping between moments. It holds the
// engine's latest results and notifies its owner when they change. It doesn't draw anything itself.

import { isManualText } from "../../engine/manual-mode.js";
import { pointOfView } from "../../engine/point-of-view.js";
import { seatsFor } from "../../engine/seats.js";
import { Losses } from "./losses.js";
import { stepsOf } from "./story/story.js";
import { Clock } from "./time/clock.js";
import { Pacing } from "./time/pacing.js";
import { linesAfter, markOf, Stretch } from "./time/stretch.js";
import { Viewport } from "./viewport.js";

/** @import { Engine } from "../../engine/engine.js" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { Frame, Info, TimelineWindow } from "../../engine/types" */

/** @typedef {"time" | "steps"} Scale */

export const SPEEDS = [0.25, 0.5, 1, 2, 4, 8];
/**
 * How long each moment is shown on the step scale, in milliseconds. `GROUP_MS` applies to grouped moments.
 */
const STEP_MS = 900;
const GROUP_MS = 450;
/** The methods that switch to another branch. Log differences across such a switch aren't lost entries. */
const BRANCH_SWITCHES = ["switchRule", "setOption", "switchBranch", "toStory"];
/** The cap on one animation frame's duration, in milliseconds. A longer frame means the page was hidden. */
export const MAX_FRAME_MS = 100;

/**
 * Fetches extra data for each displayed moment as part of the player's own request.
 * @typedef {object} Companion
 * @property {(steps: number) => Call[]} calls `steps` is the furthest position the user will have seen
 * @property {(calls: Call[], answers: unknown[]) => void} take
 */

export class Player {
  /**
   * @param {Engine} engine an engine with an open run
   * @param {(player: Player) => void} onchange called whenever the displayed state changes
   */
  constructor(engine, onchange) {
    this.engine = engine;
    this.onchange = onchange;

    this.pacing = new Pacing();
    this.views = { time: new Viewport(1_500_000, 20_000, 600_000_000), steps: new Viewport(30, 10, 100_000) };
    /** The timeline's width in pixels, which limits how much detail the engine sends. */
    this.pixels = 800;
    /** True if the timeline shows the whole run. */
    this.showsAll = true;

    this.speed = 1;
    this.clock = new Clock(() => this.changed());
    /**
     * The most recent navigation. Resolves to true if playback may continue.
     * @type {Promise<boolean>}
     */
    this.navigation = Promise.resolve(false);
    /**
     * Where playback should stop next, passing any story steps on the way.
     * @type {{ isThere: (frame: Frame) => boolean, arrive: (isThere: boolean) => void } | null}
     */
    this.target = null;

    /** @type {Frame | null} */
    this.frame = null;
    /** @type {Info | null} */
    this.info = null;
    /** @type {TimelineWindow | null} */
    this.window = null;
    /** @type {Scale} */
    this.scale = "time";

    /** The furthest point the cursor has reached. */
    this.visited = { time: 0, steps: 0 };
    /** The time at which the story is paused. Its next action must not be visible yet. */
    this.storyPausedAt = -1;
    /** The time of a scheduled action, in microseconds. A single tick never advances past it. */
    this.deadline = Number.POSITIVE_INFINITY;

    /** True while a tick is waiting for the engine. */
    this.busy = false;
    /** Screen time that hasn't been played yet, in milliseconds. */
    this.pendingMs = 0;
    /** How long the current moment has been shown on the step scale, in milliseconds. */
    this.stepElapsedMs = 0;
    /** How much longer playback waits for the user to read a caption, in milliseconds. */
    this.toRead = 0;

    /** True if the run is read-only, because it is a side-by-side comparison or was imported from logs. */
    this.isFixed = false;
    /** True if this run was opened to show the consequences of a wrong answer. */
    this.isWhatIf = false;

    /**
     * The known positions of story steps, by script line.
     * @type {Map<number, import("./time/stretch.js").Mark>}
     */
    this.marks = new Map();
    /**
     * The position that playback is heading for, regardless of any story steps before it.
     * @type {import("./time/stretch.js").Mark | null}
     */
    this.goal = null;
    /**
     * The stretch leading to `goal` or to the next story step.
     * @type {Stretch | null}
     */
    this.stretch = null;

    /** Incremented whenever anything other than the clock changes. */
    this.edition = 0;

    /** The server or client whose point of view is shown, or an empty string for the overview. */
    this.seenAs = "";
    /** @type {import("../../engine/point-of-view.js").PointOfView | null} */
    this.pointOfView = null;

    /** @type {Companion | null} */
    this.companion = null;
    this.losses = new Losses();
  }

  /** Reports that there is something new to draw. */
  changed() {
    this.edition += 1;
    this.onchange(this);
  }

  /** Clears the state of the previous run. */
  reset() {
    this.frame = null;
    this.window = null;
    this.visited = { time: 0, steps: 0 };
    this.storyPausedAt = -1;
    this.stepElapsedMs = 0;
    this.seenAs = "";
    this.pointOfView = null;
    this.isWhatIf = false;
    this.toRead = 0;
    this.marks.clear();
    this.goal = null;
    this.stretch = null;

    for (const view of Object.values(this.views)) view.reset();
    this.losses.forget();
    this.pacing.forget();
  }

  /** Starts showing the run that the engine has just opened. */
  async begin() {
    this.clock.send("leave");
    this.reset();

    const [info, text] = await this.engine.all([["info"], ["text"]]);
    this.info = /** @type {Info} */ (info);
    this.info.byHand ||= !this.info.comparison && isManualText(String(text));
    this.pacing.isShared = this.info.comparison !== undefined;
    this.isFixed = this.pacing.isShared || "files" in (this.engine.source ?? {});
    this.scale = this.info.byHand ? "steps" : "time";

    await this.go(); // the engine has already moved to the moment stored in a link
    if (this.frame) this.info.seats = seatsFor(this.frame, this.info, String(text));
    await this.restoreLosses();

    // A script may contain waits that take no time. If a whole election and a commit have happened at time zero,
    // a time axis would show nothing.
    const { openAt, byHand, synthetic } = this.info;
    if (byHand || synthetic || this.isFixed || openAt?.at !== 0 || !this.frame?.chosen.length) return;

    this.info.byHand = true;
    await this.setScale("steps");
  }

  /** Strikes out the entries that were lost before the moment at which a link opens. */
  async restoreLosses() {
    const { frame, info } = this;
    // Seeking away from a story's pause and back wouldn't return to the pause.
    if (!frame || !info?.openAt || frame.pause || this.isFixed) return;
    await this.losses.restore(this.engine, frame, info.protocol.slots);
    this.changed();
  }

  /**
   * Seeks to a time, then steps back to `position` if later events share that time.
   * @param {{ at: number, position: number }} place
   */
  async goTo({ at, position }) {
    await this.go(["seekTime", [at]]);
    if (this.frame && this.frame.position > position) await this.go(["seek", [position]]);
  }

  get at() {
    return this.frame?.at ?? 0;
  }

  /** The cursor on the current scale. */
  get cursor() {
    return this.scale === "time" ? this.at : (this.frame?.position ?? 0);
  }

  get view() {
    return this.views[this.scale];
  }

  /** True while simulated time is advancing on screen. */
  get moving() {
    return this.clock.passes;
  }

  /** True once the story has finished. Playback only continues from here if the user starts it. */
  get isAtEnd() {
    const { frame, info } = this;
    return frame?.onStory === true && frame.scriptDone && (info?.story.length ?? 0) > 0;
  }

  /** True while the story rests at one of its steps, including the last. */
  get isAtStop() {
    const { frame } = this;
    if (!frame || this.moving) return false;
    return (
      frame.pause !== null ||
      (this.isAtEnd && frame.caption?.authored === true && frame.caption.position === frame.position)
    );
  }

  /** True if a rule has been switched off to show what it prevents. */
  get isWithoutRule() {
    return this.frame !== null && isWithoutRule(this.frame, this.isWhatIf);
  }

  /** True once a run with a rule off has finished. The user can only go back from here. */
  get isAtItsEnd() {
    return this.isWithoutRule && this.clock.state === "rests" && this.frame?.scriptDone === true;
  }

  /** True if playback is running or about to start. */
  get isPlaying() {
    return this.clock.isPlaying;
  }

  /**
   * Plays until `isThere` accepts a frame. Resolves to false if the user navigates elsewhere first.
   * @param {(frame: Frame) => boolean} isThere
   * @returns {Promise<boolean>}
   */
  playTo(isThere) {
    this.clock.send("play");
    return new Promise((arrive) => {
      this.target = { isThere, arrive };
    });
  }

  /**
   * Settles the pending `playTo`, because the target was either reached or abandoned.
   * @param {boolean} isThere
   */
  endTarget(isThere) {
    const { target } = this;
    this.target = null;
    target?.arrive(isThere);
  }

  /**
   * @param {number} speed
   * @param {boolean} [even] true to play at a constant rate instead of fast-forwarding through quiet periods
   */
  setSpeed(speed, even = false) {
    this.speed = speed;
    this.pacing.even = even;
    this.changed();
  }

  /** @param {Scale} scale */
  setScale(scale) {
    this.scale = scale;
    this.view.follow(this.cursor);
    return this.refresh();
  }

  /**
   * Stops playback, makes calls that move the cursor and shows the result.
   * @param {Call[]} calls
   */
  go(...calls) {
    this.clock.send("jump");
    this.endTarget(false);
    return this.show(...calls);
  }

  /**
   * Makes calls that may move the cursor or change the run, and shows the result.
   * @param {Call[]} calls
   */
  async show(...calls) {
    if (calls.some(([method]) => BRANCH_SWITCHES.includes(method))) this.losses.forget();
    this.goal = null;

    const view = this.viewCalls();
    const results = await this.engine.all([...calls, ["frame"], ...view]);
    const [frame, ...viewResults] = results.slice(calls.length);

    this.setFrame(/** @type {Frame} */ (frame));
    await this.showView(view, viewResults);
    return results[0];
  }

  /**
   * Changes the run. The clock is held until the engine responds, so that the response matches what is on
   * screen.
   * @param {Call[]} calls
   */
  async act(...calls) {
    const { visited, storyPausedAt } = this;
    const { position = 0 } = this.frame ?? {};
    // The action replaces the old future, so nothing after it has been visited.
    this.visited = { time: this.at, steps: position + calls.length };
    this.storyPausedAt = -1;

    this.clock.hold("answer");
    try {
      await this.show(...calls);
      this.pacing.forget();
      // Switching a rule rewinds the run to an earlier moment.
      if ((this.frame?.position ?? 0) < position) await this.hideFuture();
    } catch (error) {
      Object.assign(this, { visited, storyPausedAt });
      throw error;
    } finally {
      this.clock.release("answer");
    }
  }

  /**
   * Makes calls that may switch branches, and discards what was cached about the run.
   * @param {Call[]} calls
   */
  async jump(...calls) {
    const { position = 0 } = this.frame ?? {};
    await this.go(...calls);
    this.pacing.forget();
    if ((this.frame?.position ?? 0) < position) await this.hideFuture();
  }

  /** Hides everything after the cursor, because it hasn't happened on this branch yet. */
  hideFuture() {
    this.visited = { time: this.at, steps: this.frame?.position ?? 0 };
    return this.refresh();
  }

  /**
   * Navigates somewhere and resumes playback from there. Repeated presses are queued: each starts where the
   * previous one ended, and only the last decides whether playback resumes.
   * @param {() => Promise<boolean>} navigate performs the navigation and resolves to true if playback may continue
   */
  async navigateAndPlay(navigate) {
    const { info } = this;
    this.clock.send("go");

    const before = this.navigation.catch(() => {});
    // Skip it if another run was opened in the meantime.
    const navigation = before.then(() => info === this.info && navigate());
    this.navigation = navigation;

    let isPlaying = false;
    try {
      isPlaying = await navigation;
    } finally {
      if (this.navigation === navigation) this.clock.send(isPlaying ? "arrive" : "rest");
    }
  }

  /**
   * Makes calls that may switch branches, then resumes playback unless the story is paused there.
   * @param {() => Call[]} calls
   */
  jumpAndPlay(calls) {
    return this.navigateAndPlay(async () => {
      // Sent together, so that a press only waits for one round trip.
      await Promise.all([this.scout(), this.jump(...calls())]);
      return this.frame?.pause === null && !this.isAtEnd;
    });
  }

  /**
   * Finds the positions of the story steps up to the next pause, then returns the cursor to the current
   * pause.
   */
  async scout() {
    const { frame, info, marks } = this;
    if (!frame?.pause || !frame.onStory || !info) return;
    const { line } = frame.pause;
    const lines = linesAfter(info.story, line).filter((one) => !marks.has(one));
    if (lines.length === 0) return;

    const frames = await this.framesAt(lines, [["seekLine", [line]]]);
    for (const [n, one] of lines.entries()) marks.set(one, markOf(one, frames[n]));
  }

  /** Finds the positions of all the story's pauses. Only call this while a run is opening. */
  async scoutPauses() {
    const { frame, info } = this;
    if (!frame?.onStory || !info) return;

    const lines = info.story.filter(({ kind }) => kind !== "caption").map(({ line }) => line);
    const frames = await this.preview(lines);
    for (const [n, line] of lines.entries()) this.marks.set(line, markOf(line, frames[n]));
  }

  /**
   * Returns the frames at some story lines without showing them. Only call this while a run is opening.
   * @param {number[]} lines
   */
  async preview(lines) {
    const { frame } = this;
    if (!frame) return [];
    if (frame.pause) return this.framesAt(lines, [["seekLine", [frame.pause.line]]]);

    const frames = await this.framesAt(lines, []);
    await this.goTo(frame);
    // Seeking to a time stops at its first pause, which a link may already have passed.
    while (this.frame?.pause && this.frame.pause.line < frame.line) await this.go(["proceed"]);
    return frames;
  }

  /**
   * Visits some story lines, and returns their frames.
   * @param {number[]} lines
   * @param {Call[]} wayBack the calls that return the cursor to where it is now
   */
  async framesAt(lines, wayBack) {
    const visits = lines.flatMap((line) => /** @type {Call[]} */ ([["seekLine", [line]], ["frame"]]));
    const results = await this.engine.all([...visits, ...wayBack]);
    return lines.map((_, n) => /** @type {Frame} */ (results[2 * n + 1]));
  }

  /** The story's next step. An accepted invitation counts as passed even if its action hasn't run yet. */
  get nextStoryStep() {
    const { frame, info } = this;
    /** @param {Info["story"][number]} step */
    const isAhead = ({ line, kind }) =>
      line > (frame?.line ?? 0) || (line === frame?.line && (kind !== "invite" || frame.pause !== null));
    return frame?.onStory ? info?.story.find(isAhead) : undefined;
  }

  /**
   * Returns the stretch leading to the goal or the next story step, or null if its end isn't known.
   * @returns {Stretch | null}
   */
  findStretch() {
    const { frame, marks, nextStoryStep: next } = this;
    if (frame && this.goal && frame.position >= this.goal.position) this.goal = null;

    const mark = this.goal ?? (next ? marks.get(next.line) : undefined);
    if (!frame || !mark) this.stretch = null;
    else if (this.stretch?.end !== mark) this.stretch = new Stretch(mark, markOf(-1, frame));
    return this.stretch;
  }

  /**
   * Follows the playhead as the user drags it. Only the latest position matters.
   * @param {number} cursor
   */
  async scrub(cursor) {
    this.clock.send("jump");
    this.endTarget(false);

    const call = /** @type {Call} */ (
      this.scale === "time"
        ? ["seekTime", [Math.max(0, Math.round(cursor))]]
        : ["seek", [Math.max(0, Math.floor(cursor))]]
    );

    const results = await this.engine.latest([call, ["frame"]]);
    if (!results) return;

    const [, frame] = results;
    this.setFrame(/** @type {Frame} */ (frame));
    await this.refresh();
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
    await this.goTo({ at: this.visited.time, position: this.visited.steps });
    if (this.info?.byHand) await this.go(["run", [this.at]]);
  }

  first() {
    return this.go(["seek", [0]]);
  }

  /** Redraws after a change of scale, zoom or width. */
  async refresh() {
    if (!this.frame) return;
    const view = this.viewCalls();
    await this.showView(view, await this.engine.all(view));
  }

  /**
   * Returns the calls for everything that is displayed in addition to the frame.
   * @returns {Call[]}
   */
  viewCalls() {
    const more = this.companion?.calls(this.visited.steps) ?? [];
    return [this.windowCall(), ...this.heardCall(), ...more];
  }

  /**
   * Displays the results of `viewCalls`. If the cursor has since left the requested range, they are fetched
   * again.
   * @param {Call[]} calls
   * @param {unknown[]} answers
   */
  async showView(calls, answers) {
    const wanted = this.viewCalls();
    const isCurrent = JSON.stringify(wanted) === JSON.stringify(calls);
    const results = isCurrent ? answers : await this.engine.all(wanted);

    // The results are in the order of `viewCalls`: the window, what was heard if it was asked for, and the rest.
    const window = /** @type {TimelineWindow} */ (results[0]);
    const hasHeard = wanted[1]?.[0] === "heard";
    const companionStart = hasHeard ? 2 : 1;

    this.window = this.hiddenMicros ? this.withoutNext(window) : window;
    this.setHeard(hasHeard ? results[1] : null);
    this.companion?.take(wanted.slice(companionStart), results.slice(companionStart));
    this.changed();
  }

  /**
   * Hides the story's next action, which may happen at exactly the time of the pause. At time zero there is
   * no earlier time to request, so everything the engine reports is still in the future.
   * @param {TimelineWindow} window
   * @returns {TimelineWindow}
   */
  withoutNext(window) {
    const actions = window.actions.filter(({ position }) => position <= this.visited.steps);

    if (this.visited.time > 0) return { ...window, actions };
    const none = new Float64Array();
    return { ...window, actions, ops: [], messages: none, marks: none, comb: none, beats: none };
  }

  /** @param {Frame} frame */
  setFrame(frame) {
    // Without story steps, there are only other branches.
    frame.storyWaits &&= this.info !== null && stepsOf(this.info).length > 0;
    this.losses.follow(frame, this.info?.protocol.slots);
    this.frame = frame;

    this.visited.time = Math.max(this.visited.time, frame.at);
    this.visited.steps = Math.max(this.visited.steps, frame.position);
    if (frame.at === this.visited.time) this.storyPausedAt = frame.pause ? frame.at : -1;

    this.view.follow(this.cursor);
  }

  /** How many microseconds at the end of the visited time must stay hidden. */
  get hiddenMicros() {
    return this.scale === "time" && this.visited.time === this.storyPausedAt ? 1 : 0;
  }

  /**
   * Shows the run from the point of view of one server or client.
   * @param {string} place "n4", "c1", or an empty string for the overview
   */
  seeAs(place) {
    this.seenAs = place;
    return this.refresh();
  }

  /**
   * Returns the call that fetches what the selected server or client has received.
   * @returns {Call[]}
   */
  heardCall() {
    return this.seenAs && !this.info?.comparison ? [["heard", [this.seenAs]]] : [];
  }

  /** @param {unknown} heard */
  setHeard(heard) {
    this.pointOfView = pointOfView(
      heard ? this.seenAs : "",
      /** @type {import("../../engine/types").Heard[]} */ (heard ?? []),
    );
  }

  /** @returns {Call} */
  windowCall() {
    const { view, showsAll } = this;
    const from = showsAll ? 0 : Math.max(0, Math.floor(view.from - view.span * 0.05));
    const limit = showsAll ? Number.POSITIVE_INFINITY : view.to;
    const to = Math.ceil(Math.max(from, Math.min(limit, this.visited[this.scale] - this.hiddenMicros)));
    return ["window", [from, to, Math.round(this.pixels), this.scale]];
  }

  /**
   * Advances playback by some screen time. Only one request is in flight at a time; the next tick makes up
   * for the wait.
   * @param {number} ms
   */
  async tick(ms) {
    this.pendingMs = Math.min(this.pendingMs + ms, MAX_FRAME_MS);
    if (!this.moving || this.busy || !this.frame) return;

    const elapsedMs = this.pendingMs * this.speed;
    this.pendingMs = 0;
    this.toRead -= elapsedMs;
    if (this.toRead > 0) return;

    this.busy = true;
    try {
      this.findStretch()?.pass(elapsedMs);
      await (this.scale === "time" ? this.tickTime(elapsedMs) : this.tickSteps(elapsedMs));
    } catch (error) {
      this.clock.send("rest");
      throw error;
    } finally {
      this.busy = false;
    }
  }

  /** @param {number} ms */
  async tickTime(ms) {
    await this.lookAhead();
    if (!this.moving) return;

    const goal = this.goalIn(ms);
    if (this.advanceClock(goal)) return;

    this.view.follow(goal);
    const before = this.frame;
    const [reached, frame, window, heard] = await this.engine.all([
      ["run", [goal]],
      ["frame"],
      this.windowFor(goal),
      ...this.heardCall(),
    ]);
    const shown = /** @type {Frame} */ (frame);
    if (this.frame !== before) return; // the user navigated elsewhere in the meantime

    this.setFrame(shown);
    this.window = /** @type {TimelineWindow} */ (window);
    this.setHeard(heard);

    this.stopIfArrived(shown, before, Number(reached) === goal);
    if (shown.pause) await this.refresh();
    else this.changed();
  }

  /**
   * Returns the simulated time reached after `ms` of screen time, without passing the next story step.
   * @param {number} ms
   */
  goalIn(ms) {
    const { pacing, at, stretch } = this;
    const end = stretch?.end.at ?? Number.POSITIVE_INFINITY;
    const hurry = stretch ? stretch.hurry(pacing.between(at, end)) : 1;
    const goal = Math.round(pacing.advance(at, ms * hurry));
    return Math.max(at + 1, Math.min(goal, Math.max(end, at + 1), this.deadline));
  }

  /**
   * Advances the clock without calling the engine, provided no event is due before `goal`.
   * @param {number} goal
   * @returns {boolean} false if an event may be due by then
   */
  advanceClock(goal) {
    const { frame } = this;
    if (!frame || frame.pause || (frame.nextAt !== null && frame.nextAt <= goal)) return false;
    frame.at = goal;
    this.engine.advanceClock(goal);
    this.setFrame(frame);
    this.onchange(this);
    return true;
  }

  /**
   * @param {number} goal
   * @returns {Call}
   */
  windowFor(goal) {
    const seen = this.visited.time;
    this.visited.time = Math.max(seen, goal);
    const call = this.windowCall();
    this.visited.time = seen; // the time only counts as visited once it is displayed
    return call;
  }

  /** @param {number} ms */
  async tickSteps(ms) {
    const call = this.nextStep();
    const [method] = call;
    this.stepElapsedMs += ms;
    if (this.stepElapsedMs < (method === "nextMoment" ? STEP_MS : GROUP_MS)) return;
    this.stepElapsedMs = 0;

    const before = this.frame;
    const view = this.viewCalls();
    const [answer, frame, ...answers] = await this.engine.all([call, ["frame"], ...view]);
    const hasMoved = answer !== false;
    if (this.frame !== before) return; // the user navigated elsewhere in the meantime

    const shown = /** @type {Frame} */ (frame);
    this.setFrame(shown);
    this.stopIfArrived(shown, before, hasMoved);
    await this.showView(view, answers);
  }

  /**
   * Stops playback at the end of the run, at a story pause or at the target. A run with a rule off also stops
   * once it has replayed the whole script, so that the user can find the way back.
   * @param {Frame} frame
   * @param {Frame | null} before
   * @param {boolean} hasMoved false if the run couldn't advance as far as requested
   */
  stopIfArrived(frame, before, hasMoved) {
    const isPlayedOut = this.isWithoutRule && frame.scriptDone && !before?.scriptDone && !before?.pause;
    const isThere = this.target?.isThere(frame) === true;
    if (!hasMoved || frame.pause || isPlayedOut || isThere) this.clock.send("rest");
    if (isThere) this.endTarget(true);
  }

  /**
   * Returns the call for the next moment. If too many moments remain before the next story step, it groups
   * several together.
   * @returns {Call}
   */
  nextStep() {
    const { frame, stretch } = this;
    // Only show the turning points that lead to the violation.
    if (this.isWithoutRule) return ["nextMoment", [true]];

    const moments = (stretch?.end.moment ?? 0) - (frame?.told?.moment ?? 0);
    if (!frame || !stretch || moments * STEP_MS <= stretch.left) return ["nextMoment", [false]];

    const { line, position } = stretch.end;
    const events = Math.ceil((position - frame.position) / Math.max(1, Math.floor(stretch.left / GROUP_MS)));
    const to = frame.position + Math.max(1, events);
    return to < position || line < 0 ? ["seek", [Math.min(to, position)]] : ["seekLine", [line]];
  }

  /** Fetches the beats (periods of activity) around the cursor. */
  async lookAhead() {
    const wanted = this.pacing.wants(this.at, this.stretch?.end.at);
    if (!wanted) return;

    const { from, to } = wanted;
    const [, window] = await this.engine.all([
      ["ahead", [to]],
      ["window", [from, to, 1, "time"]],
    ]);
    this.pacing.learn(from, to, /** @type {TimelineWindow} */ (window).beats);
  }
}

/**
 * True if a rule is off to show what it prevents, either in a branch of the story or in a separate run.
 * Puzzle attempts don't count.
 * @param {Frame} frame
 * @param {boolean} isWhatIf
 */
function isWithoutRule({ storyWaits, off, attempt }, isWhatIf) {
  return (storyWaits || isWhatIf) && off.length > 0 && !attempt;
}
