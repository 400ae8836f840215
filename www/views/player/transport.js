// The playback controls: a play/pause button and, while paused, buttons that step one event back or forward.

import { BaseElement, css, define, html, nothing, svg } from "../../ui/element.js";
import { base, controls } from "../../ui/styles.js";

/** @import { Player } from "./player.js" */

/** @type {Record<string, unknown>} */
const ICONS = {
  play: svg`<path d="M4 2.5v11l9-5.5z"></path>`,
  halt: svg`<path d="M4.5 3h2.4v10H4.5zM9.1 3h2.4v10H9.1z"></path>`,
  stepBack: svg`<path d="M12.5 3v10M10 3L3 8l7 5z"></path>`,
  step: svg`<path d="M3.5 3v10M6 3l7 5-7 5z"></path>`,
};

const STEP_KEYS = /** @type {const} */ ([
  ["stepBack", "Previous event (,)"],
  ["step", "Next event (.)"],
]);

export class Transport extends BaseElement {
  static properties = {
    player: { attribute: false },
    stamp: { attribute: false },
    steady: { type: Boolean },
  };

  static styles = [
    base,
    controls,
    css`
      div {
        display: flex;
      }
      button {
        width: 28px;
        padding: 0;
        border: 0;
        background: none;
        display: grid;
        place-items: center;
      }
      button:disabled {
        color: var(--line);
      }
      svg {
        width: 16px;
        height: 16px;
        fill: currentColor;
        stroke: currentColor;
        stroke-width: 1.4;
        stroke-linejoin: round;
      }
    `,
  ];

  constructor() {
    super();
    /** @type {Player | null} */
    this.player = null;
    this.stamp = 0;
    /** True to disable the step buttons instead of hiding them, so that the controls keep their width. */
    this.steady = false;
  }

  render() {
    const { player } = this;
    if (!player?.frame) return nothing;

    // At a story pause, the story's own button continues.
    const canStep = !player.isPlaying && (player.clock.state === "paused" || !player.frame.pause);
    const stepKeys = STEP_KEYS.map(([move, label]) => this.renderKey(move, label, move, !canStep));
    const playKey = player.isPlaying
      ? this.renderKey("play", "Pause (space)", "halt")
      : this.renderKey("play", "Play (space)");

    return html`
      <div role="group" aria-label="Playback">
        ${playKey}
        ${canStep || this.steady ? stepKeys : nothing}
      </div>`;
  }

  /**
   * @param {import("./keys.js").Move} move
   * @param {string} label
   * @param {string} [icon]
   * @param {boolean} [isDisabled]
   */
  renderKey(move, label, icon = move, isDisabled = false) {
    const send = () => this.emit("move", move);
    return html`
      <button title=${label} aria-label=${label} ?disabled=${isDisabled} @click=${send}>
        <svg viewBox="0 0 16 16" aria-hidden="true">${ICONS[icon]}</svg>
      </button>`;
  }
}

define("playground-transport", Transport);
