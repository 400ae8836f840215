// The playback buttons: Back, Step and Play.

import { BaseElement, css, define, html, nothing } from "../../ui/element.js";
import { base, controls } from "../../ui/styles.js";
import { move } from "../../views/player/controls.js";
import { icon, iconStyles } from "./icons.js";

/** @import { RunElement } from "../../views/run/run-element.js" */

const styles = css`
  :host {
    container-type: inline-size;
  }
  .row {
    display: flex;
    gap: 6px;
  }
  button {
    display: flex;
    flex: 0 1 44px;
    align-items: center;
    justify-content: center;
    gap: 8px;
    height: 44px;
    padding: 0;
    border-radius: 12px;
  }
  button.first {
    flex: 1 0 64px;
    font-size: var(--s2);
    font-weight: 650;
  }
  @container (width < 200px) {
    .first .symbol {
      display: none;
    }
  }
`;

export class Playback extends BaseElement {
  static properties = {
    owner: { attribute: false },
    isPlaying: { attribute: false },
    stepper: { attribute: false },
  };

  static styles = [base, controls, iconStyles, styles];

  constructor() {
    super();
    /** @type {RunElement | null} */
    this.owner = null;
    this.isPlaying = false;
    /** @type {import("./stepper.js").Stepper | null} */
    this.stepper = null;
  }

  step() {
    if (this.stepper) this.owner?.reportErrors(this.stepper.forward());
  }

  /** @param {import("../../views/player/keys.js").Move} name */
  move(name) {
    const { owner, stepper } = this;
    if (owner && stepper) owner.reportErrors(name === "stepBack" ? stepper.back() : move(owner.player, name));
  }

  render() {
    if (!this.owner) return nothing;
    const { isPlaying } = this;
    return html`
      <div class="row" role="group" aria-label="Playback">
        <button aria-label="Back" title="Go back one event (,)" @click=${() => this.move("stepBack")}>
          ${icon("back")}
        </button>
        <button class="first" title="Run the next event (.)" @click=${this.step}>Step${icon("step")}</button>
        <button aria-label=${isPlaying ? "Pause" : "Play"} title="Play or pause (space)"
          @click=${() => this.move("play")}>
          ${icon(isPlaying ? "pause" : "play")}
        </button>
      </div>`;
  }
}

define("playground-playback", Playback);
