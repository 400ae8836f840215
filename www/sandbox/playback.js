// The playback controls: Back, Step, Play and the speed, and below them the option to skip heartbeats.

import { isManual } from "../engine/manual-mode.js";
import { move } from "../player/controls.js";
import { BaseElement, css, define, html, nothing } from "../ui/element.js";
import { chosen } from "../ui/lists.js";
import { base, controls } from "../ui/styles.js";
import { icon, iconStyles } from "./icons.js";
import { RATES, rateOf, setRate } from "./speed.js";

/** @import { RunElement } from "../view/run-element.js" */

const styles = css`
  :host {
    container-type: inline-size;
  }
  .row {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .row > button {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 8px;
    height: var(--button, 52px);
    padding: 0 14px;
    border-color: var(--edge);
    border-radius: 12px;
    font-weight: 650;
  }
  .row > .first {
    padding: 0 22px;
    gap: 12px;
    border-color: var(--ink);
    font-size: var(--s3);
  }
  .row > .toggle {
    width: 100px;
    padding: 0;
  }
  .row label {
    flex: 0 1 170px;
    min-width: 0;
    padding-left: 8px;
    display: grid;
    grid-template-columns: 1fr auto;
    margin-left: auto;
    color: var(--dim);
    font-size: var(--s1);
  }
  .row label b {
    color: var(--ink);
  }
  .row input {
    grid-column: 1 / -1;
    width: 100%;
    height: 24px;
    margin: 0;
    accent-color: var(--ink);
  }
  select {
    display: none;
  }
  .under {
    display: flex;
    align-items: center;
    justify-content: end;
    gap: 16px;
    height: var(--under, 36px);
    color: var(--dim);
    font-size: var(--s1);
    white-space: nowrap;
  }
  .skip {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 24px;
    margin-right: auto;
    cursor: pointer;
  }
  .skip input {
    width: 15px;
    height: 15px;
    margin: 0;
    accent-color: var(--ink);
  }
  @container (width < 470px) {
    .row label {
      display: none;
    }
    select {
      display: block;
      height: 42px;
      padding: 0 4px;
      border-color: var(--edge);
      border-radius: 12px;
    }
    .row {
      gap: 6px;
    }
    .row > button,
    .row > .toggle {
      flex: 1 1 auto;
      width: auto;
      height: 42px;
      padding: 0 6px;
      gap: 6px;
    }
    .row > .toggle {
      min-width: 84px;
    }
    .row > .first {
      flex-grow: 2;
    }
    .under {
      height: 28px;
      gap: 12px;
    }
  }
  @container (width < 360px) {
    .row > .first {
      padding: 0 8px;
      gap: 6px;
    }
  }
`;

export class Playback extends BaseElement {
  static properties = {
    owner: { attribute: false },
    stamp: { attribute: false },
    stepper: { attribute: false },
  };

  static styles = [base, controls, iconStyles, styles];

  constructor() {
    super();
    /** @type {RunElement | null} */
    this.owner = null;
    this.stamp = 0;
    /** @type {import("./stepper.js").Stepper | null} */
    this.stepper = null;
  }

  step() {
    if (this.stepper) this.owner?.reportErrors(this.stepper.forward());
  }

  /** @param {import("../player/keys.js").Move} name */
  move(name) {
    const { owner, stepper } = this;
    if (owner && stepper) owner.reportErrors(name === "stepBack" ? stepper.back() : move(owner.player, name));
  }

  /** @param {Event} event */
  onSkip(event) {
    if (this.stepper) this.stepper.skipsHeartbeats = /** @type {HTMLInputElement} */ (event.target).checked;
  }

  render() {
    const player = this.owner?.player;
    if (!player?.frame) return nothing;
    // A menu only holds playback, so the button keeps its label while one is open.
    const isPlaying = player.isPlaying || player.clock.state === "passes";
    const rate = rateOf(player);
    const onRate = (/** @type {Event} */ event) => setRate(player, RATES[Number(chosen(event))]);
    return html`
      <div class="row" role="group" aria-label="Playback">
        <button title="Go back one event (,)" @click=${() => this.move("stepBack")}>${icon("back")}Back</button>
        <button class="first" title="Run the next event (.)" @click=${this.step}>Step${icon("step")}</button>
        <button class="toggle" title="Play or pause (space)" @click=${() => this.move("play")}>${icon(isPlaying ? "pause" : "play")}${isPlaying ? "Pause" : "Play"}</button>
        <label>Speed <b aria-hidden="true">${rate}×</b>
          <input type="range" min="0" max=${RATES.length - 1} aria-valuetext="${rate} times real time" .value=${String(RATES.indexOf(rate))} @input=${onRate}>
        </label>
        <select aria-label="Speed" @change=${onRate}>
          ${RATES.map((one, n) => html`<option value=${n} .selected=${one === rate}>${one}×</option>`)}
        </select>
      </div>
      <div class="under">
        <label class="skip" ?hidden=${isManual(player.frame)} title="Make Step and Back pass over heartbeats that change nothing">
          <input type="checkbox" .checked=${this.stepper?.skipsHeartbeats ?? false} @change=${this.onSkip}>Skip heartbeats
        </label>
        <slot></slot>
      </div>`;
  }
}

define("playground-playback", Playback);
