// Connects the user to a run. It decides what the story bar says, follows up on the user's actions and
// handles the story's buttons. What the bar says only depends on the run, never on the last press.
//
// After an action, playback continues until there is a result (see reaction.js): a new leader, a reply to a
// client, a violated invariant, or a cluster in which nothing more can happen. The bar shows the headline
// throughout. The cluster then keeps running, and pauses after 20 seconds without another action. Playback never
// starts by itself after the user pauses it or after a host page calls a method.

import { isBeforeGoal } from "../../engine/goals.js";
import { isManual } from "../../engine/manual-mode.js";
import { track } from "../../ui/pending.js";
import { Captions } from "./captions.js";
import { goBack, performOffer, proceed } from "./controls.js";
import { FeedSource } from "./feed-source.js";
import { Reaction } from "./reaction.js";
import { contentOf } from "./story/content.js";
import { offerOf } from "./story/offer.js";
import { explainViolation } from "./violation.js";

/** @import { Frame } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { Player } from "./player.js" */
/** @import { Offer } from "./story/offer.js" */
/** @import { Story } from "./story/story.js" */

export class Presenter {
  /**
   * @param {Player} player
   * @param {Story} story
   * @param {(doing: Promise<unknown>) => unknown} reportErrors
   */
  constructor(player, story, reportErrors) {
    this.player = player;
    this.story = story;
    this.reportErrors = reportErrors;

    this.captions = new Captions();
    /** Paces playback after the user's actions. */
    this.reaction = new Reaction(player);

    /**
     * The damage caused by a violated invariant.
     * @type {import("./violation.js").Impact | null}
     */
    this.impact = null;
    /**
     * How a run with a rule off differed from the story, once that run has finished.
     * @type {string | null}
     */
    this.difference = null;
    /**
     * The position from which the run continued with a rule off.
     * @type {number | null}
     */
    this.without = null;
    /**
     * True if that run has reached its end and hasn't played since. The user is then looking back through it,
     * so landing on one of its pauses must not start playback.
     */
    this.isReviewing = false;

    /** @type {Frame | null} the last frame whose outcome was asked for */
    this.narrated = null;

    /** How many times the user has restarted an unsolved puzzle. A hint appears after the second time. */
    this.restarts = 0;
    this.hint = "";
    /** True if the user has made one of the moves that count in the current attempt. */
    this.hasMoved = false;
  }

  get memory() {
    const { without, restarts, hint, hasMoved } = this;
    return { without, restarts, hint, hasMoved };
  }

  /** Resets the state for a new run. */
  reset() {
    const { player, story, reportErrors, reaction } = this;
    reaction.reset();
    Object.assign(this, new Presenter(player, story, reportErrors), { reaction });
  }

  /**
   * Answers the story's question and continues.
   * @param {number} choice
   */
  answer(choice) {
    this.story.answer(choice);
    return proceed(this.player);
  }

  /**
   * Puts the clock of a restored run back. A story goes on to its next step, but a cluster of the user's own waits for
   * them, as it does in a link.
   * @param {Player["state"]} state
   */
  resume(state) {
    const { player, story } = this;
    const isTelling = (!story.isFree && !story.isOver) || player.isWithoutRule;
    if (state === "paused") player.pause();
    else if (state !== "idle" && isTelling && !player.frame?.pause) player.play();
  }

  /** Starts playback if a press has just finished a story that leaves its cluster to the user. */
  handOver() {
    if (this.story.endsFree && this.player.isStoryOver) this.player.playUnlessPaused();
  }

  /**
   * Updates the story for a frame, and lets it continue automatically where it may.
   * @param {Frame} frame
   */
  followStory(frame) {
    const { story, player, reaction } = this;
    story.update(frame);

    this.isReviewing = player.isWithoutRule && !player.isPlaying && (this.isReviewing || frame.scriptDone);
    // Keep going until the clients get their replies.
    const skipsPauses = player.isWithoutRule && !this.isReviewing && reaction.phase !== "reporting";

    if (skipsPauses && frame.pause && player.state !== "seeking") this.reportErrors(proceed(player));
    story.scheduleAutoplay(player.isTicking || player.isHeld, () => this.reportErrors(proceed(player)));
  }

  /**
   * Updates the captions for a frame and holds playback while they are being read.
   * @param {Frame} frame
   * @param {number} now screen time in milliseconds
   */
  follow(frame, now) {
    const { player, captions, story } = this;
    const isFree = story.isFree && !player.isFixed;
    this.followImpact(frame);
    captions.follow(player);

    const isReplay = player.isWithoutRule && this.actionCount === 0;
    if (!isFree || player.hasTarget || isBeforeGoal(frame)) this.reaction.reset();
    else if (!player.isActing && (this.reaction.phase || !isReplay)) this.reaction.follow(frame, now);

    if (isFree && !isReplay && !this.isBareScript) this.narrate(frame);
    if (this.isNarrating) this.refreshHeadline();
  }

  /**
   * Fetches a frame again with its outcome, which the engine only works out once it has been asked to.
   * @param {Frame} frame
   */
  narrate(frame) {
    const { player } = this;
    // The quiz withholds the outcome, so asking again would never end.
    if (frame.outcome || frame === this.narrated || player.run.hideAnswer) return;

    this.narrated = frame;
    player.hold("outcome");
    const fetching = player.move((cursor) => cursor.run.request(["narrate"]));
    // The player uses the same engine and reports its failures.
    track(fetching.catch(() => {}).then(() => player.release("outcome")));
  }

  /** True if the run has no story and never had one, so nothing tells its author's actions from the user's. */
  get isBareScript() {
    return this.player.frame?.onStory === true && this.story.steps.length === 0;
  }

  /** The number of actions that the user has taken up to the moment on screen. */
  get actionCount() {
    return this.isBareScript ? 0 : (this.player.frame?.userActions?.count ?? 0);
  }

  /** True if the user controls the run, so that no story's caption applies to it. */
  get isUsersRun() {
    const { frame, isFixed, isWithoutRule } = this.player;
    if (!frame || isFixed || !this.story.isFree) return false;
    if (this.isBareScript) return Boolean(frame.outcome && (frame.userActions || !frame.caption?.authored));
    return this.actionCount > 0 || !(frame.onStory || isWithoutRule);
  }

  /** True if the headline describes the user's own run. A puzzle and a violation have their own text. */
  get isNarrating() {
    const { attempt, harm } = this.player.frame ?? {};
    return this.isUsersRun && !attempt && !harm;
  }

  /** The feed whose headline the story bar shows, if any. */
  get feed() {
    return this.isNarrating ? FeedSource.of(this.player).latest : null;
  }

  /** Fetches the headline if it is out of date, and then redraws. */
  refreshHeadline() {
    const { player } = this;
    const fetching = FeedSource.of(player).refresh();
    // The player uses the same engine and reports its failures.
    if (fetching) track(fetching.then(() => player.changed()).catch(() => {}));
  }

  /**
   * True if a rule is off and the run continues from where the user left the story, rather than replaying it.
   */
  get continuesWithoutRule() {
    return this.without !== null && this.without >= (this.story.last?.position ?? Number.POSITIVE_INFINITY);
  }

  /**
   * Records a violation. If a run with a rule off ends without one, asks what difference the rule made.
   * @param {Frame} frame
   */
  followImpact(frame) {
    const { player } = this;
    this.impact = explainViolation({ frame });
    if (!player.isWithoutRule) {
      this.without = null;
      this.difference = null;
      return;
    }

    this.without ??= frame.position;
    if (frame.scriptDone && frame.storyWaits && !this.impact && this.difference === null) this.compare();
  }

  /** Asks the engine how the run differs from its story. */
  async compare() {
    const { player } = this;
    this.difference = "";
    const found = await player.run.do("difference", "").catch(() => null); // the bar works without it

    if (this.difference === "" && found) this.difference = found.text;
    player.changed();
  }

  /**
   * Returns the content of the story bar.
   * @param {Omit<Parameters<typeof offerOf>[0], "story" | "frame" | "isPlaying"> & { ending?: string,
   *   title?: string, headline?: import("../../engine/types").Headline | null,
   *   keyEvent?: import("../../engine/types").KeyEvent,
   *   offer?: Offer | null, showsViolation?: boolean, isLive?: boolean, searches?: boolean }} context the context;
   *   `offer` lets a mode replace the button's default action
   * @returns {import("./story/story-bar.js").Content | null}
   */
  content(context) {
    const { player, story, impact, difference } = this;
    const { frame, info, isPlaying, scale } = player;
    if (!frame || !info) return null;

    const paused = player.state === "paused";
    const feed = context.offer ? null : this.feed;
    const here = {
      headline: feed?.headline,
      keyEvent: feed?.events[0],
      ...context,
      story,
      frame,
      isPlaying,
      paused,
      isUsersRun: Boolean(frame.attempt) || (!context.offer && this.isUsersRun),
      hasActed: this.actionCount > 0 && story.isFree && !context.offer,
      isReacting: this.reaction.phase === "waiting" && ["started", "seeking"].includes(player.state),
    };

    const offer = context.offer ?? offerOf({ ...here, byHand: isManual(frame) });
    const isStepped = paused || scale === "steps";
    return contentOf({
      ...here,
      offer,
      isStepped,
      impact,
      difference,
      continuesWithoutRule: this.continuesWithoutRule,
    });
  }

  /** True if the puzzle has been solved by the user, not just by the moves that came in a link. */
  get isSolvedByUser() {
    const { frame, run } = this.player;
    return frame?.attempt?.reached === true && (this.hasMoved || !run.cameWithAttempt);
  }

  /** The server changed by the event that solved the puzzle. */
  get solvingServer() {
    const { frame } = this.player;
    if (!frame?.attempt?.reached) return null;
    return frame.attempt.place;
  }

  /**
   * Performs an action and plays until it has a result.
   * @param {import("./cursor.js").Cursor} cursor
   * @param {Call[]} calls
   */
  async actAndPlay(cursor, ...calls) {
    const { player } = this;
    const before = cursor.frame;
    const isAct = calls.every(([method]) => method !== "switchBranch");

    // `narrate` makes later frames report the action's consequences, which tell the reaction when to stop.
    await cursor.act(
      ["narrate"],
      ...calls,
      ...(isAct && player.state !== "paused" ? timerReleaseCalls(before) : []),
    );

    // The engine stops counting moves once the goal is reached. Another branch may be the one from the link.
    const isCounted = (cursor.frame.attempt?.moves ?? 0) > (before.attempt?.moves ?? 0);
    this.hasMoved = isAct && (this.hasMoved || isCounted);

    if (isAct) this.reaction.begin();
  }

  /**
   * Performs the action that the story button offers in the current run.
   * @param {Offer["kind"]} kind
   */
  async performOffer(kind) {
    const { player, reaction } = this;
    const act = player.frame?.outcome?.next;
    if (kind === "return" && player.frame?.attempt?.reached === false) this.restarts += 1;

    if (kind === "act" && act) {
      /** @type {Call} */
      const call = act.rule ? ["switchRule", [act.rule, true]] : ["act", [act.line]];
      // An earlier press may already have taken up the offer.
      await player.move(
        async (cursor) => cursor.frame.outcome?.next?.line === act.line && this.actAndPlay(cursor, call),
      );
    } else if (kind === "rewatch") {
      await player.seek(this.without ?? 0);
      player.play();
    } else if (kind === "ahead") await reaction.skip();
    else await performOffer(player, kind);
  }

  /** Undoes the last action, or goes back one story step. */
  goBack() {
    const { player, story, reaction } = this;
    return player.move(async (cursor) => {
      story.update(cursor.frame); // the previous press may not have been drawn yet
      if (!story.isFree || this.actionCount === 0) return goBack(cursor, story);

      reaction.reset();
      await cursor.undo();
    });
  }
}

/**
 * Returns the call that releases timers held by the story's author, since an action might otherwise have no
 * effect. Timers stay held in manual mode and in puzzles.
 * @param {Frame | null} frame
 * @returns {Call[]}
 */
export function timerReleaseCalls(frame) {
  const isHeld = frame?.holds.includes("hold timers") && !isManual(frame) && !frame.attempt;
  return isHeld ? [["act", ["release timers"]]] : [];
}
