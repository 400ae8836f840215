// <program-cluster> shows a user's program running in the sandbox. It opens runs, replays them when the program
// changes, and reports what the program did in the event on screen.

import "../player/story/story-bar.js";
import { WhyBox } from "../panel/why-box.js";
import { goOn, toFirstStep, toStep } from "../player/controls.js";
import { VIOLATION } from "../player/story/content.js";
import { stepsOf } from "../player/story/story.js";
import { startProgramHost } from "../program/host.js";
import { ProgramError } from "../program/mistake.js";
import { freshProgramCluster } from "../program/stages.js";
import { Sandbox } from "../sandbox/sandbox.js";
import { noticeStyles, RunElement } from "../stage/run-element.js";
import { define, html, nothing } from "../ui/element.js";
import { errorMessage } from "../ui/failure.js";
import { prefersReducedMotion } from "../ui/media-queries.js";
import { base, controls } from "../ui/styles.js";
import { clusterStyles } from "./cluster-styles.js";
import { reviewRun, withoutExpectations } from "./review.js";

/** @import { Frame, Info } from "../engine/types" */
/** @import { Call } from "../engine/worker-host.js" */
/** @import { Program, StepNotes } from "../program/types" */
/** @import { Place, Review } from "./review.js" */
/** @import { Start } from "./workbench.js" */

/**
 * The event on screen: the engine's description, and what the program did on each server that it ran on.
 * @typedef {{ position: number, at: number, text: string, notes: StepNotes[], isReplayed: boolean }} ShownEvent
 */

export class ProgramCluster extends RunElement {
  static properties = { flags: { attribute: false } };
  static styles = [base, controls, noticeStyles, clusterStyles];

  /** @type {Program | null} */
  program = null;
  /**
   * Null during playback, which is too fast to follow in the code.
   * @type {ShownEvent | null}
   */
  event = null;
  /**
   * The frame for which `event` was requested.
   * @type {Frame | null}
   */
  described = null;
  /** The position at which the last edit was replayed, until the user moves on. */
  replayedAt = -1;
  /** The run's scenario when it was opened, and whether the user has changed it since. */
  script = "";
  isChanged = false;
  /**
   * The engine's source when the scenario was last compared. It's replaced by any call that may change the run.
   * @type {unknown}
   */
  compared = null;
  /** The player's edition and time at the last draw. */
  drawn = "";

  why = new WhyBox(this);
  sandbox = new Sandbox(this, {
    start: (text) => this.start(text),
    fresh: (servers) => freshProgramCluster(this.program?.stage ?? "retries", servers),
    isWanted: () => this.program !== null,
    renderStory: () => null, // the page shows the story bar above the code
    renderWhy: () => (this.why.why ? this.why : nothing),
    renderDiagram: () =>
      html`<playground-overview .player=${this.player} .stamp=${this.stamp} .flags=${this.flags}></playground-overview>`,
  });

  constructor() {
    super();
    /**
     * The moments to mark on the timeline.
     * @type {import("../timeline/overview.js").Flag[]}
     */
    this.flags = [];
    this.renderRoot.addEventListener("why", (event) =>
      this.reportErrors(this.why.ask(/** @type {CustomEvent<string>} */ (event).detail)),
    );
  }

  startHost() {
    return startProgramHost();
  }

  get hasStoryBar() {
    return this.program !== null && this.story.steps.length > 0;
  }

  /**
   * Opens a run. A failing one opens where its link says, with the whole failure on the timeline.
   * @param {Program} program
   * @param {Start} start
   */
  async open(program, start) {
    const { engine, player, sandbox } = this;
    /** @type {Review | null} */
    let review = null;
    await this.whileHeld(async () => {
      await engine.open({ program, ...(start ?? { text: freshProgramCluster(program.stage) }) });
      const [info, frame] = /** @type {[Info, Frame]} */ (await engine.all([["info"], ["frame"]]));
      const place = { at: frame.at, position: frame.position };
      if (start && "link" in start && stepsOf(info).length === 0) review = await reviewRun(engine);
      await this.show(program, async () => {
        if (review?.violation) await player.goTo(review.end);
        if (review) await player.goTo(place);
        await toFirstStep(player);
        await sandbox.arrive();
        if (review?.violation) sandbox.select({ tab: "events" });
      });
    });
    if (!start && !prefersReducedMotion()) await goOn(player, "play");
    return review;
  }

  /**
   * Shows the same moment of the same scenario with another version of the program.
   * @param {Program} program
   * @param {boolean} isWhole true to review the whole script, and not just the part up to this moment
   */
  async replay(program, isWhole) {
    const { engine, player, story } = this;
    const { at = 0, position = 0, pause = null } = player.frame ?? {};
    const stepNumber = pause ? story.now : -1;
    const wasPlaying = player.clock.state === "passes";
    const text = withoutExpectations(await engine.do("text"));
    /** @type {Review | null} */
    let review = null;
    try {
      await this.whileHeld(async () => {
        await engine.open({ program, text });
        review = await reviewRun(engine, isWhole ? undefined : { at, position });
        await this.show(program, async () => {
          if (isWhole && review) await player.goTo(review.end);
          const step = story.steps[stepNumber];
          await (step
            ? toStep(player, step.line)
            : player.goTo({ at, position: wasPlaying ? Infinity : position }));
          this.sandbox.violations = player.frame?.checks.broken.length ?? 0;
          this.replayedAt = player.frame?.position ?? -1;
        });
      });
    } catch (error) {
      if (error instanceof ProgramError) throw error;
      // The scenario names a message kind or a timer that the program no longer has.
      return this.open(program, null);
    }
    if (wasPlaying) await goOn(player, "play");
    return review;
  }

  /**
   * Keeps the last picture on screen, and time still, while another run is being prepared.
   * @param {() => Promise<void>} prepare
   */
  async whileHeld(prepare) {
    this.isHeld = true;
    try {
      await prepare();
    } finally {
      this.isHeld = false;
      this.redraw();
    }
  }

  /**
   * Starts showing the run that the engine has opened.
   * @param {Program} program
   * @param {() => Promise<void>} seek moves to the first moment to show
   */
  async show(program, seek) {
    Object.assign(this, { program, event: null, replayedAt: -1, isChanged: false });
    this.notify("");
    this.why.close();
    this.script = await this.engine.do("text");
    await this.engine.do("seek", 0);
    await this.beginRun(seek);
  }

  /**
   * Opens a scenario at the sandbox's request, such as a cluster of another size.
   * @param {string} text
   */
  async start(text) {
    if (!this.program) return;
    await this.open(this.program, { text });
    this.emit("restart");
  }

  pause() {
    if (this.player.isPlaying) this.reportErrors(goOn(this.player, "halt"));
  }

  /** Stops showing the run, because it belongs to another program. */
  close() {
    this.pause();
    Object.assign(this, { program: null, event: null });
    this.redraw();
  }

  /** @param {Place} place */
  visit(place) {
    return this.reportErrors(this.player.goTo(place));
  }

  /** Shows the chain of causes of the violation on screen. */
  async explain() {
    await this.reportErrors(this.why.ask(VIOLATION).then(() => this.sandbox.reveal("events")));
  }

  /** @param {number} now */
  advance(now) {
    const { player, sandbox } = this;
    const { frame } = player;
    if (!frame || !this.program) return;
    const [violation] = frame.checks.broken;
    const hasOvershot = player.moving && violation && sandbox.violations === 0 && !this.hasStoryBar;
    this.followRun(frame, now);
    sandbox.follow(frame, now);
    // Playback stops a little after a violation, but the code should show the event that caused it.
    if (hasOvershot && !player.moving) this.visit(violation);
    this.followEvent(frame);
    if (this.compared !== this.engine.source) this.compareScript();
  }

  /**
   * Keeps `event` up to date.
   * @param {Frame} frame
   */
  async followEvent(frame) {
    const { player } = this;
    const isFast = player.clock.state === "passes" && player.scale === "time";
    const wanted = isFast ? null : frame;
    if (wanted === this.described) return;
    this.described = wanted;
    if (frame.position !== this.replayedAt) this.replayedAt = -1;
    const event = wanted && (await this.describe(wanted));
    if (wanted !== this.described) return;
    this.event = event;
    this.emit("change");
  }

  /**
   * @param {Frame} frame
   * @returns {Promise<ShownEvent | null>}
   */
  async describe({ position, at }) {
    try {
      const [notes, { event }] = await Promise.all([
        this.engine.do("notes"),
        this.engine.do("explain", position),
      ]);
      return { position, at, text: event, notes, isReplayed: position === this.replayedAt };
    } catch {
      return null; // no event has happened yet, or the engine has failed, which the player reports
    }
  }

  async compareScript() {
    const { engine, script } = this;
    this.compared = engine.source;
    const text = await engine.do("text").catch(() => script);
    if (script !== this.script || this.isHeld) return;
    this.isChanged = text !== script;
    this.emit("change");
  }

  /** @param {Frame} frame */
  drawAround(frame) {
    if (!this.program) return null;
    this.stamp += 1;
    const drawn = `${this.player.edition} ${frame.position}`;
    if (drawn !== this.drawn) this.emit("change");
    this.drawn = drawn;
    return { frame: this.why.highlighted(frame) };
  }

  /** @param {Call[]} calls */
  placeClients(calls) {
    return this.sandbox.placeClients(calls);
  }

  async loadOwnItems() {
    return (/** @type {string} */ target) => this.sandbox.itemsFor(target);
  }

  /**
   * @param {string} what
   * @param {unknown} error
   */
  fail(what, error) {
    this.notify(errorMessage(error, what));
  }

  shouldUpdate() {
    return !this.isHeld; // the player has no frame while a run is opening
  }

  render() {
    return this.sandbox.isOpen ? this.sandbox.render() : nothing;
  }

  updated() {
    if (this.stage && !this.stage.view) this.requestFrame(); // a new stage is empty
  }
}

define("program-cluster", ProgramCluster);
