// <program-cluster> shows a user's program running in the sandbox. It opens runs, replays them when the
// program changes, and reports what the program did in the event on screen.

import { bookmarkOf, LAST_POSITION } from "../../engine/bookmark.js";
import { adoptStyles, renderChecks } from "../../playground/sandbox/screen.js";
import { css, define, html, nothing } from "../../ui/element.js";
import { prefersReducedMotion } from "../../ui/media-queries.js";
import { checkboxItem } from "../../ui/menu-item.js";
import { base, controls } from "../../ui/styles.js";
import { performOffer, toFirstStep, toStep } from "../../views/player/controls.js";
import { OpenRun } from "../../views/player/open-run.js";
import { stepsOf } from "../../views/player/story/story.js";
import { noticeStyles, RunElement } from "../../views/run/run-element.js";
import { startProgramHost } from "../program/host.js";
import { ProgramError } from "../program/mistake.js";
import { freshProgramCluster } from "../program/stages.js";
import { EditorSandbox } from "./editor-sandbox.js";
import { placeholderStyles, renderPlaceholder } from "./placeholder.js";
import { flagsOf, reviewRun } from "./review.js";
import { describeEvent, withEventShown } from "./shown-event.js";

/** @import { Frame, Info } from "../../engine/types" */
/** @import { Program } from "../program/types" */
/** @import { Flag } from "../../views/timeline/track-model.js" */
/** @import { RunPosition, Review } from "./review.js" */
/** @import { ShownEvent } from "./shown-event.js" */
/** @import { Start } from "./workbench.js" */

/** A failing run with at most this many events is laid out by event, because its steps take no time. */
const MAX_BY_EVENT = 150;

/** The Task tab ends with the state of the invariants, for which the toolbar has no room beside the code. */
const taskTabStyles = css`
  .sandbox [slot="task"] {
    display: flex;
    flex-direction: column;
    justify-content: space-between;
    gap: 12px;
    min-height: 100%;
  }
  .sandbox [slot="task"] .checks {
    justify-items: start;
    width: auto;
  }
`;

export class ProgramCluster extends RunElement {
  static styles = [base, controls, noticeStyles, taskTabStyles, placeholderStyles];

  /** @type {Program | null} */
  program = null;
  /**
   * The moments marked on the timeline, or null unless this run is, or was, a failing one.
   * @type {Flag[] | null}
   */
  flags = null;
  /**
   * Null during playback, which is too fast to follow in the code.
   * @type {ShownEvent | null}
   */
  event = null;
  /**
   * The frame for which `event` was last requested, and whether that request is still in flight.
   * @type {Frame | null}
   */
  described = null;
  isDescribing = false;
  /** True if a failing run shows every message in flight, and not just those of the event on screen. */
  showsAllMessages = false;
  /** The positions at which an edit was replayed and at which a violation stopped playback, or −1. */
  replayedAt = -1;
  interruptedAt = -1;
  /** The run's scenario when it was opened, and whether the user has changed it since. */
  script = "";
  isChanged = false;
  /** The run's revision when the scenario was last compared. */
  compared = 0;
  /** The player's revision at the last draw. */
  drawnRevision = -1;

  sandbox = new EditorSandbox(this, {
    start: async (text) => this.start(await text),
    fresh: (servers) => freshProgramCluster(this.program?.stage ?? "retries", servers),
    isWanted: () => this.program !== null,
    renderStory: () => null, // a lesson is told in the Task tab
    renderTask: () => this.renderTask(),
    flags: () => (this.isFailure && this.flags) || undefined,
    options: () => this.messageItems(),
    changesAt: (position) =>
      this.event?.position === position ? this.event.notes.flatMap(({ changes }) => changes) : [],
  });

  constructor() {
    super();
    adoptStyles(this.renderRoot);
  }

  startHost() {
    return startProgramHost();
  }

  get hasStoryBar() {
    return this.program !== null && this.story.steps.length > 0;
  }

  /**
   * Opens a run. A fresh cluster starts playing, and a link opens at the moment that it names.
   * @param {Program} program
   * @param {Start} start
   * @param {boolean} [isFailure] whether to show it as a failing run. By default, a link with a violation is one
   */
  async open(program, start, isFailure) {
    const { player, sandbox } = this;
    const source = { program, ...(start ?? freshProgramCluster(program.stage)) };

    const review = await this.withNewRun(source, async (run) => {
      const [info, frame] = /** @type {[Info, Frame]} */ (await run.all([["info"], ["frame"]]));

      const review = start && "link" in start && stepsOf(info).length === 0 ? await reviewRun(run) : null;
      if (review) await run.do("seek", 0);

      await this.show(run, (isFailure ?? review?.violation) ? review : null, async (cursor) => {
        if (info.openAt) await cursor.seekBookmark(bookmarkOf(frame));
        else if (review?.violation) await cursor.seekMoment(review.lastWorking ?? review.sign ?? review.end);
        else await toFirstStep(cursor);
        await sandbox.onRunOpened(cursor);
      });
      return review;
    });

    if (!start && !prefersReducedMotion()) await performOffer(player, "play");
    return review;
  }

  /**
   * Opens a run that the user has made out of a failing one, and returns the review of the failing one.
   * @param {Program} program
   * @param {Start} start
   * @param {string} link the failing run
   */
  async openChanged(program, start, link) {
    const review = await this.withNewRun({ program, link }, (run) => reviewRun(run));
    await this.open(program, start, false);
    Object.assign(this, { script: "", isChanged: true });
    if (review.end.position <= MAX_BY_EVENT) await this.player.move(({ run }) => run.countInEvents());
    return review;
  }

  /**
   * Shows the same moment of the same scenario with another version of the program.
   * @param {Program} program
   * @param {boolean} isWhole true to review the whole script, and not just the part up to this moment
   */
  async replay(program, isWhole) {
    const { player, story } = this;
    const { at = 0, position = 0, pause = null } = player.frame ?? {};
    // The new code may send more or fewer messages, so positions only matter where time doesn't pass.
    const moment = { at, position: at === 0 || player.scale === "steps" ? position : LAST_POSITION };
    const stepNumber = pause ? story.now : -1;
    const wasPlaying = player.state === "started" || position === this.interruptedAt;

    try {
      // The expectations were written for another version of the program.
      const text = await this.run.do("toText");
      const review = await this.withNewRun({ program, text, edits: ["withoutExpectations"] }, async (run) => {
        const review = await reviewRun(run, isWhole ? undefined : moment);

        await this.show(run, isWhole ? review : null, async (cursor) => {
          const step = story.steps[stepNumber];
          await (step ? toStep(cursor, step.line) : cursor.seekMoment(moment));
          this.sandbox.violations = player.frame?.checks.broken.length ?? 0;
          this.replayedAt = player.frame?.position ?? -1;
        });
        return review;
      });

      if (wasPlaying) await performOffer(player, "play");
      return review;
    } catch (error) {
      if (error instanceof ProgramError) throw error;

      await this.open(program, null);
      this.notify("That run doesn't fit the new code, so a fresh cluster has started.", true);
      return null;
    }
  }

  /**
   * Opens a run. The last picture stays on screen, and playback waits, until `prepare` has shown it.
   * @template T
   * @param {OpenRun["source"]} source
   * @param {(run: OpenRun) => Promise<T>} prepare
   */
  async withNewRun(source, prepare) {
    const run = new OpenRun();
    this.isPreparingRun = true;
    try {
      return await prepare(await run.open(this.connection, source));
    } finally {
      if (run !== this.run) run.close();
      this.isPreparingRun = false;
      this.redraw();
    }
  }

  /**
   * @param {OpenRun} run
   * @param {Review | null} failure the review of a failing run, which the timeline then shows in full
   * @param {Parameters<RunElement["beginRun"]>[1]} seek moves to the first moment to show
   */
  async show(run, failure, seek) {
    const { program } = run.source;
    const flags = failure && flagsOf(failure);
    await run.load();
    this.script = await run.do("toText");

    Object.assign(this, { program, flags, event: null, isChanged: false, replayedAt: -1, interruptedAt: -1 });
    this.notify("");
    await this.beginRun(run, async (cursor) => {
      if (failure && failure.end.position <= MAX_BY_EVENT) await run.countInEvents();
      if (failure) await cursor.seekMoment(failure.end);
      await seek(cursor);
    });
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

  inspect() {
    return this.run.do("inspect");
  }

  pause() {
    if (this.player.isPlaying) this.reportErrors(performOffer(this.player, "halt"));
  }

  /** Stops showing the run, because it belongs to another program. */
  close() {
    this.pause();
    Object.assign(this, { program: null, event: null });
    this.redraw();
  }

  /** @param {RunPosition} moment */
  visit({ position }) {
    return this.reportErrors(this.player.seek(position));
  }

  /** @param {number} now */
  advance(now) {
    const { player, sandbox } = this;
    const { frame } = player;
    if (!frame || !this.program) return;

    const [violation] = frame.checks.broken;
    const isFirstViolation = player.isTicking && violation && sandbox.violations === 0 && !this.flags;

    this.followRun(frame, now);
    sandbox.follow(frame, now);

    // Playback stops a little after a violation, but the code should show the event that caused it.
    if (isFirstViolation && !player.isTicking && !this.hasStoryBar) {
      this.interruptedAt = violation.position;
      this.visit(violation);
    }

    this.followEvent(frame);
    if (this.compared !== this.run.revision) this.compareScript();
  }

  /** @type {RunElement["onScreenChange"]} */
  onScreenChange(change) {
    this.emit("screen-change", change);
  }

  /**
   * Keeps `event` up to date.
   * @param {Frame} frame
   */
  async followEvent(frame) {
    const { player, run } = this;
    const wanted = player.state === "started" && player.scale === "time" ? null : frame;
    if (wanted === this.described) return;

    Object.assign(this, { described: wanted, isDescribing: wanted !== null });
    if (frame.position !== this.replayedAt) this.replayedAt = -1;

    // The player reports the engine's failures.
    const event = wanted && (await describeEvent(run, wanted).catch(() => null));
    if (wanted !== this.described) return;

    this.event = event && { ...event, isReplayed: event.position === this.replayedAt };
    this.isDescribing = false;
    this.emit("change");
    this.redraw();
  }

  /** True while the run on screen is the one that failed. */
  get isFailure() {
    return this.flags !== null && !this.isChanged;
  }

  async compareScript() {
    const { run, script } = this;
    this.compared = run.revision;

    const text = await run.do("toText").catch(() => null);
    if (text === null || this.isChanged === (text !== script)) return;

    this.isChanged = text !== script;
    this.emit("change");
    this.redraw();
  }

  /** @param {Frame} frame */
  drawAroundStage(frame) {
    const { event, player } = this;
    if (!this.program) return null;

    this.renderKey += 1;
    if (player.revision !== this.drawnRevision) this.emit("change");
    this.drawnRevision = player.revision;

    if (this.isDescribing && this.isFailure) return null; // every message would flash up for a moment
    const picture = this.pictureOf(frame);
    if (event?.position !== frame.position || this.hasStoryBar) return { frame: picture };

    return { frame: withEventShown(picture, event, !this.isFailure || this.showsAllMessages) };
  }

  /**
   * Inspect lists the fields of a class instance, but the engine only explains whole variables. A question about
   * `n1.node.log` therefore becomes one about `n1.node`.
   * @param {string} about
   */
  askWhy(about) {
    return super.askWhy(about.replace(/^(n\d+\.\w+)\..*/, "$1"));
  }

  shouldUpdate() {
    return !this.isPreparingRun;
  }

  /** The page supplies the task, and the message to show until a program is running. */
  render() {
    return this.sandbox.isOpen ? this.sandbox.render() : renderPlaceholder(this.sandbox);
  }

  renderTask() {
    const { sandbox, player } = this;
    // The verdict on a failure is about the whole run, which a count at an earlier moment would seem to contradict.
    const hasChecks = sandbox.size === "beside" && !this.isFailure;
    const checks = hasChecks && player.frame ? renderChecks(sandbox, player.frame) : nothing;
    return html`<slot name="task"></slot>${checks}`;
  }

  updated() {
    super.updated();
    this.emit("render");
  }

  /** Returns the switch for the messages that a failing run hides. */
  messageItems() {
    const set = (/** @type {boolean} */ isOn) => {
      this.showsAllMessages = isOn;
      this.redraw();
    };

    return this.isFailure ? [checkboxItem("Show all messages", this.showsAllMessages, set)] : [];
  }
}

define("program-cluster", ProgramCluster);
