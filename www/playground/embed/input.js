// Handles the keys and buttons that move a figure through its run.

import { move, toStep } from "../../views/player/controls.js";
import { answerKey, hideKeysFromHost, isHandledByTarget, moveOf } from "../../views/player/keys.js";

/** @import { Cursor } from "../../views/player/cursor.js" */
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
    const { steps, live, sandbox } = this.figure;
    if (sandbox?.isOpen) return false;
    if (key === "PageUp")
      return !steps.hasLeftSteps && steps.list.length > 0 && steps.now <= (steps.hasStory ? 0 : -1);
    return key === "PageDown" && (live.isOn && steps.isUsersRun ? !steps.hasNext : steps.isAtEnd);
  }

  /**
   * @param {Move} name
   * @param {string} key
   */
  #move(name, key) {
    const { story, player, steps, live } = this.figure;
    // A slide clicker follows the author's steps. Later presses don't wait for its playback.
    if (live.isOn && key === "PageDown") return this.#press((cursor) => steps.startNext(cursor));
    if (live.isOn && key === "PageUp") return this.#press((cursor) => steps.back(cursor));

    const advancesOnSpace = !this.figure.canPause && (player.isReplayOver || story.advancesOnSpace);
    if (name === "go" || (name === "toggle" && advancesOnSpace)) return this.figure.bar?.press();
    if (name === "toggle" || name === "play") return this.toggle();

    story.stopAutoplay(); // users who step through the run set their own pace
    return name === "back" ? this.back() : this.figure.reportErrors(move(player, name));
  }

  /**
   * Carries out a press in the run on screen, after the earlier presses and calls.
   * @param {(cursor: Cursor) => unknown} make
   */
  #press(make) {
    const { player, steps } = this.figure;
    return this.figure.reportErrors(
      player.press((cursor) => {
        steps.update(cursor.frame);
        return make(cursor);
      }),
    );
  }

  /**
   * Performs the action that the story button offers.
   * @param {Offer["kind"]} kind
   */
  go(kind) {
    const { presenter, steps, live, opener } = this.figure;
    this.figure.story.stopAutoplay();
    if (kind === "try") return this.#press((cursor) => live.takeOver(cursor));
    if (kind === "moment" && live.isOn) return this.figure.reportErrors(live.step());
    if (kind === "event") return this.#press((cursor) => steps.startNextEvent(cursor));
    if (kind === "rewind") return this.#press((cursor) => steps.goTo(cursor, 0));

    const leavesWhatIf = kind === "return" && opener.cameFrom;
    return this.figure.reportErrors(leavesWhatIf ? opener.leaveWhatIf() : presenter.performOffer(kind));
  }

  /** Goes back one step, or one event in a live figure. */
  back() {
    const { story, steps, live, presenter, sandbox } = this.figure;
    story.stopAutoplay();
    if (live.isOn) return this.figure.reportErrors(live.stepper.back());

    const isAtEvents = steps.followsEvents && !steps.hasLeftSteps && !sandbox?.isOpen;
    return isAtEvents
      ? this.#press((cursor) => steps.back(cursor))
      : this.figure.reportErrors(presenter.goBack());
  }

  /** Returns to the step at which the user left the story, or else to the start. */
  startAgain() {
    const { steps, opener } = this.figure;
    return this.#press((cursor) => (steps.hasStory ? steps.goTo(cursor, steps.now) : opener.restart(cursor)));
  }

  /** Pauses or starts playback. Starting also makes a story advance automatically. */
  toggle() {
    const { story, player } = this.figure;
    if (this.figure.canPause) return this.figure.stopTime();

    if (story.steps.length > 0 && story.onStory) story.startAutoplay();
    else story.stopAutoplay();
    return this.figure.reportErrors(move(player, "play"));
  }

  /**
   * Jumps to the step that the user selected.
   * @param {number} line the step's line or, in a run without a story, its index
   */
  toStep(line) {
    const { story, steps } = this.figure;
    story.stopAutoplay();
    return this.#press((cursor) => (steps.hasStory ? toStep(cursor, line) : steps.goTo(cursor, line)));
  }
}
