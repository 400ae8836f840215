// Moves through a run one event at a time, and fetches the card that explains the event on screen.

import { isManual } from "../../engine/manual-mode.js";
import { goOn, move } from "../../views/player/controls.js";

/** @import { Frame } from "../../engine/types" */
/** @import { RunElement } from "../../views/run/run-element.js" */
/** @import { FramedCard } from "./step-card.js" */

/**
 * Returns a frame that points at the server or client that acted.
 * @param {Frame} frame
 * @param {string | null | undefined} actor
 * @returns {Frame}
 */
export function withActorMarked(frame, actor) {
  return actor ? { ...frame, looks: [...frame.looks, { kind: "place", place: actor }] } : frame;
}

export class Stepper {
  /** True from the user's first step until they play the run, act in it or go back to the feed. */
  isStepping = false;
  movesInFlight = 0;
  /**
   * The engine's source after the last step. The engine replaces it whenever the run changes.
   * @type {unknown}
   */
  run = null;
  skipsHeartbeats = false;
  /**
   * The card of the event before the cursor. It stays until the next one arrives, so that the layout doesn't
   * jump.
   * @type {FramedCard | null}
   */
  card = null;
  /**
   * The frame whose card was last requested.
   * @type {Frame | null}
   */
  requested = null;

  /**
   * @param {RunElement} owner
   * @param {(isStepping: boolean) => void} onchange called after each step, and when the user stops stepping
   */
  constructor(owner, onchange) {
    this.owner = owner;
    this.onchange = onchange;
  }

  /**
   * Runs the next event. With manual delivery nothing happens by itself, so it picks the event that's due.
   */
  async forward() {
    const { player } = this.owner;
    if (!player.frame) return;
    // A story that is waiting for an answer or an action has to continue by itself.
    if (player.frame.pause && player.frame.pause.kind !== "stop") return move(player, "play");
    const isPicking = isManual(player.frame);
    await this.step(() => (isPicking ? goOn(player, "moment") : this.moveBy(true)));
  }

  back() {
    return this.step(() => this.moveBy(false));
  }

  /** @param {boolean} isForward */
  async moveBy(isForward) {
    const { player } = this.owner;
    const isSkipping = this.skipsHeartbeats && player.frame !== null && !isManual(player.frame);
    player.clock.send("stop");
    const hasMoved = await player.go(
      isSkipping ? ["skipHeartbeats", [isForward]] : [isForward ? "step" : "stepBack"],
    );
    if (hasMoved || !isForward) return;
    this.owner.notify(`Nothing ${isSkipping ? "but heartbeats" : "more"} will happen until you act.`, true);
  }

  /**
   * Runs an event that the user has chosen, such as a delivery.
   * @param {import("../../engine/worker-host.js").Call} call
   */
  perform(call) {
    return this.step(() => this.owner.act(call));
  }

  /**
   * Makes a move, and then shows the card for it.
   * @param {() => Promise<unknown>} makeMove
   */
  async step(makeMove) {
    this.movesInFlight += 1;
    try {
      await makeMove();
    } finally {
      this.movesInFlight -= 1;
    }
    this.openCard();
  }

  /** Shows the card of the event on screen. */
  openCard() {
    this.isStepping = true;
    this.run = this.owner.engine.source;
    this.onchange(true);
    this.owner.redraw();
  }

  closeCard() {
    if (!this.isStepping) return;
    this.isStepping = false;
    this.card = null;
    this.requested = null;
    this.onchange(false);
    this.owner.redraw();
  }

  /**
   * Keeps the card up to date for a frame that is about to be drawn.
   * @param {Frame} frame
   */
  async follow(frame) {
    const { player, engine } = this.owner;
    // The headline and the feed say more about an action, such as a partition, than its card would.
    const hasActed = engine.source !== this.run && this.movesInFlight === 0;
    if (player.isPlaying || hasActed) this.closeCard();
    if (!this.isStepping || frame === this.requested) return;

    this.requested = frame;
    // The player uses the same engine, and reports its failures.
    const card = await engine.do("stepCard", frame.position).catch(() => null);
    if (frame !== this.requested) return;
    this.card = card && { ...card, frame };
    this.owner.redraw();
  }

  /**
   * Returns a frame that points at the subject of the card.
   * @param {Frame} frame
   */
  marked(frame) {
    return this.card?.position === frame.position ? withActorMarked(frame, this.card.actor) : frame;
  }
}
