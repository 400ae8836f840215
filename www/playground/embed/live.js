// The live figure, in which Step, Submit and Partition take the place of the dots and of Next. A figure is live from
// the start if it has no story or script, and otherwise once the user has left that.
//
// An action plays to its result and rests there. A button that is pressed on the way skips to that result first, so
// the same presses give every user the same run. The host page's calls don't come through here, so a script gets
// exactly the cluster and the actions that it asks for.

import { leadersOf } from "../../engine/leaders.js";
import { withClients } from "../sandbox/partitions.js";
import { Stepper } from "../sandbox/stepper.js";
import { findResult, Results } from "./results.js";

/** @import { Frame } from "../../engine/types" */
/** @import { Call } from "../../engine/worker-host.js" */
/** @import { Cursor } from "../../views/player/cursor.js" */
/** @import { Figure } from "./figure.js" */

/** Matches the line that sets the number of clients, and the one that names the protocol. */
const CLIENTS_LINE = /^\s*clients\b/m;
const PROTOCOL_LINE = /^protocol .*$/m;

export class LiveFigure {
  /** True once the user has taken over from a story or a script. */
  #isTakenOver = false;
  /** True if the user's partition switched the clients' retries off. */
  #hasStoppedRetries = false;
  /** @type {Promise<unknown>} the end of the queue of presses, some of which take several moves */
  #presses = Promise.resolve();
  #pending = 0;

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
    this.player = figure.player;
    this.results = new Results(figure);
    this.stepper = new Stepper(figure, () => {});
  }

  /** False if the author has left out the controls, or if the run needs controls of its own. */
  get isPossible() {
    const { shown, steps, story, sandbox } = this.figure;
    const hasParts = shown.parts.has("actions") && shown.parts.has("transport");
    const isPuzzle = story.steps.some(({ kind }) => kind === "goal");
    return hasParts && steps.canFindEvents && !isPuzzle && !this.#isReplay && !sandbox?.isOpen;
  }

  /** True while a story is replayed to show a wrong answer, or what happens without a rule. */
  get #isReplay() {
    const { player, story, cameFrom } = this.figure;
    const [now, inStory] = [player.frame, story.last].map((frame) => frame?.off.map(({ key }) => key).join());
    return cameFrom !== null || (player.isWithoutRule && now !== inStory);
  }

  /** True for a cluster without steps to show. An author who asks for the dots by name keeps them. */
  get isBare() {
    const { shown, steps } = this.figure;
    const hasDots = shown.isChosen && shown.parts.has("story") && steps.events.length > 0;
    return !steps.hasStory && !steps.isScripted && !hasDots;
  }

  get isOn() {
    const { steps, story } = this.figure;
    const isOwnRun = this.#isTakenOver || steps.hasLeftSteps || (steps.hasStory && story.isContinued);
    return this.isPossible && (this.isBare || isOwnRun);
  }

  /** True until anything has happened in a bare cluster. */
  get isAtStart() {
    const { frame } = this.player;
    return this.isBare && !this.figure.steps.hasLeftSteps && frame?.at === 0 && frame.position <= 1;
  }

  /** True while a press is being carried out. */
  get isBusy() {
    return this.#pending > 0;
  }

  /** Hands the cluster to the user, as it is at the last step. */
  takeOver() {
    return this.inTurn(async () => {
      // A story that ends at a pause would take the first press of Play for itself.
      await this.player.move((cursor) => cursor.frame.pause && cursor.jump(["leave"], ["proceed"]));
      this.#isTakenOver = true;
      this.results.restHere();
    });
  }

  /** Gives the controls back to the story or the script, unless the user's actions are still on screen. */
  handBack() {
    this.#isTakenOver = false;
    this.figure.story.endsFree = false;
    this.stepper.closeCard();
  }

  onRunOpened() {
    this.handBack();
    this.#hasStoppedRetries = false;
  }

  /** @param {Frame} frame one that is about to be drawn */
  follow(frame) {
    const { story } = this.figure;
    // The user has gone back into the story, which is waiting for them.
    if (frame.onStory && frame.pause && frame.pause.line !== story.end) this.handBack();

    story.endsFree = this.isOn;
    if (story.endsFree) this.stepper.follow(frame);
  }

  /**
   * Carries out a press once the earlier ones have finished.
   * @template T
   * @param {() => Promise<T>} press
   */
  inTurn(press) {
    this.#pending += 1;
    const turn = this.#presses.then(press).finally(() => {
      this.#pending -= 1;
      this.figure.redraw();
    });

    this.#presses = turn.catch(() => {});
    return turn;
  }

  /** @param {boolean} isForward */
  step(isForward) {
    return this.inTurn(async () => {
      await this.player.move((cursor) => this.results.skip(cursor));
      await (isForward ? this.stepper.forward() : this.stepper.back());
    });
  }

  /** Returns to the step at which the user left the story, or else to the start. */
  startAgain() {
    const { player, story, steps, opener } = this.figure;
    return this.inTurn(async () => {
      const { now } = story;
      this.figure.stopTime();

      // Acting after a story's last line extends the story itself, so only opening it again undoes that.
      if (!steps.hasStory || story.isContinued) await opener.restart();
      if (steps.hasStory) await player.move((cursor) => steps.goTo(cursor, Math.max(now, 0)));
    });
  }

  /**
   * Carries out a press on the toolbar.
   * @param {(frame: Frame) => Call[]} decide
   */
  actOn(decide) {
    this.figure.reportErrors(this.inTurn(() => this.player.move((cursor) => this.#catchUp(cursor))));
    return this.figure.actOn(decide);
  }

  /**
   * Skips to the pending result. In an untouched cluster that is the first leader, because an earlier command would
   * only bounce between the servers.
   * @param {Cursor} cursor
   */
  async #catchUp(cursor) {
    const { player, results } = this;
    await results.skip(cursor);

    const isUntouched = this.isBare && !this.figure.steps.hasLeftSteps;
    if (!isUntouched || player.state === "paused" || leadersOf(cursor.frame).length > 0) return;

    const { arePlayed } = results;
    const at = await findResult(cursor);
    if (at !== null) await cursor.seekTime(at);
    if (!arePlayed) player.play();
  }

  /**
   * Adds a second client if the user is about to partition the network, so that each side has one. A story keeps its
   * clients, and so does a scenario that says how many it has.
   * @param {(frame: Frame) => Call[]} decide
   */
  async provideClients(decide) {
    const { player, steps, opener, run } = this.figure;
    const isChosen = "text" in run.source && CLIENTS_LINE.test(run.source.text);
    if (isChosen || steps.hasStory || player.frame?.clients.length !== 1) return;

    const isNeeded = await player.move(({ frame }) => decide(frame).some(isPartition));
    if (isNeeded) await opener.amend((text) => text.replace(PROTOCOL_LINE, "$&\nclients 2"));
  }

  /**
   * Performs the user's actions, and plays to their result unless the user controls the clock.
   * @param {Cursor} cursor
   * @param {Call[]} calls
   */
  async perform(cursor, calls) {
    const { player, presenter, story } = this.figure;
    const { frame, info } = cursor;
    const { arePlayed } = this.results;
    if (arePlayed) player.stop();

    const placed = withClients(frame, calls, info.seats);
    await presenter.actAndPlay(cursor, ...this.#retrySwitch(frame, calls), ...placed);
    this.#isTakenOver = true;
    story.autoplay = false;
    this.figure.notify(""); // such as that nothing will happen until the user acts
    if (!arePlayed) return;

    // The presenter would keep the cluster running, with a wait at each result.
    player.rest();
    player.allowReading(0);
    presenter.reaction.reset();
    await this.results.start(cursor);
  }

  /**
   * Returns the call that switches retries off for a partition, or back on as it heals. A retry would otherwise hide
   * which write survived. It must precede the action, because the headline is about the last one.
   * @param {Frame} frame
   * @param {Call[]} calls
   * @returns {Call[]}
   */
  #retrySwitch({ clients }, calls) {
    const areOn = clients.some(({ retriesManually }) => !retriesManually);
    if (areOn && calls.some(isPartition)) {
      this.#hasStoppedRetries = true;
      return [["act", ["switch auto-retry off"]]];
    }

    const restores = !areOn && this.#hasStoppedRetries && calls.some(([method]) => method === "heal");
    return restores ? [["act", ["switch auto-retry on"]]] : [];
  }
}

/** @param {Call} call */
const isPartition = ([method]) => method === "partition";
