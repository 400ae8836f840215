// Handles the keys and buttons that move a figure through its run.

import { move, toStep } from "../../views/player/controls.js";
import { answerKey, hideKeysFromHost, isHandledByTarget, moveOf } from "../../views/player/keys.js";

/** @import { Move } from "../../views/player/keys.js" */
/** @import { Offer } from "../../views/player/story/offer.js" */

export class FigureInput {
  /** @param {import("./figure.js").Figure} figure */
  constructor(figure) {
    this.figure = figure;
    hideKeysFromHost(figure.renderRoot, (event) => this.#leavesKeyToHost(event));
  }

  /** @param {KeyboardEvent} event */
  onKey = (event) => {
    const { story, player } = this.figure;
    if (event.key === "Escape" && this.figure.notice) {
      this.figure.notify("");
      event.stopPropagation(); // the host page may also use Escape to close something
    }
    if (this.figure.sandbox?.onKey(event)) return;
    if (
      event.defaultPrevented ||
      this.#leavesKeyToHost(event) ||
      isHandledByTarget(event.key, event.composedPath()[0])
    )
      return;

    const answer = answerKey(event, story.onStory ? (story.pause?.answers.length ?? 0) : 0);
    const name = moveOf(event);
    if (answer < 0 && !name) return;

    event.preventDefault();
    if (answer >= 0) this.figure.bar?.answer(answer);
    else if (name && (!event.repeat || (name !== "go" && !player.isBusy))) this.#move(name, event.key);
  };

  /**
   * True for a slide clicker's key once there is no step in that direction, so that the deck can move on.
   * @param {KeyboardEvent} event
   */
  #leavesKeyToHost({ key }) {
    const { steps, sandbox } = this.figure;
    if (sandbox?.isOpen) return false;
    if (key === "PageUp")
      return !steps.hasLeftSteps && steps.list.length > 0 && steps.now <= (steps.hasStory ? 0 : -1);
    return key === "PageDown" && steps.isAtEnd;
  }

  /**
   * @param {Move} name
   * @param {string} key
   */
  #move(name, key) {
    const { story, player, live } = this.figure;
    // A slide clicker follows the key events. Later presses don't wait for its playback.
    if (live.isOn && key === "PageDown") return this.#inTurn(() => void this.go("event"));
    if (live.isOn && key === "PageUp") return this.#inTurn(() => this.#backToStep());

    const advancesOnSpace = !this.figure.isPlaying && (player.isReplayOver || story.advancesOnSpace);
    if (name === "go" || (name === "toggle" && advancesOnSpace)) return this.figure.bar?.press();
    if (name === "toggle" || name === "play") return this.toggle();

    story.autoplay = false; // users who step through the run set their own pace
    return name === "back" ? this.back() : this.#inTurn(() => move(player, name));
  }

  /**
   * Carries out a press. In a live figure it waits for the earlier ones, which may take several moves each.
   * @param {() => unknown} press
   */
  #inTurn(press) {
    const { live } = this.figure;
    const start = async () => press();
    return this.figure.reportErrors(live.isBusy ? live.inTurn(start) : start());
  }

  /**
   * Performs the action that the story button offers.
   * @param {Offer["kind"]} kind
   */
  go(kind) {
    const { player, presenter, steps, live, opener, cameFrom } = this.figure;
    this.figure.story.autoplay = false;
    if (kind === "try") return this.figure.reportErrors(live.takeOver());
    if (kind === "moment" && live.isOn) return this.figure.reportErrors(live.step(true));
    if (kind === "event") return this.figure.reportErrors(this.figure.next());
    if (kind === "rewind") return this.figure.reportErrors(player.move((cursor) => steps.goTo(cursor, 0)));
    if (kind !== "return" || !cameFrom) return this.figure.reportErrors(presenter.performOffer(kind));
    return this.figure.reportErrors(opener.openNext(cameFrom.source).then(() => this.toStep(cameFrom.line)));
  }

  /** Goes back one step, or one event in a live figure. */
  back() {
    const { live } = this.figure;
    return live.isOn ? this.figure.reportErrors(live.step(false)) : this.#backToStep();
  }

  #backToStep() {
    this.figure.story.autoplay = false;
    const { steps, presenter, sandbox } = this.figure;
    const isAtEvents = steps.followsEvents && !steps.hasLeftSteps && !sandbox?.isOpen;
    return this.figure.reportErrors(isAtEvents ? steps.back() : presenter.goBack());
  }

  /** Pauses or starts playback. Starting also makes a story advance automatically. */
  toggle() {
    return this.#inTurn(() => this.#toggleNow());
  }

  #toggleNow() {
    if (this.figure.isPlaying) return this.figure.stopTime();
    this.figure.story.autoplay = this.figure.story.steps.length > 0 && this.figure.story.onStory;
    return move(this.figure.player, "play");
  }

  /**
   * Jumps to the step that the user selected.
   * @param {number} line the step's line or, in a run without a story, its index
   */
  toStep(line) {
    const { player, steps } = this.figure;
    this.figure.story.autoplay = false;
    return this.figure.reportErrors(
      player.move((cursor) => (steps.hasStory ? toStep(cursor, line) : steps.goTo(cursor, line))),
    );
  }
}
