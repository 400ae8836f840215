// The timeline's options popover: speed, scale, zoom, point of view, branch, and whether to show the log
// grid.

import { BaseElement, css, define, html, keepKey, nothing } from "../../ui/element.js";
import { chosen } from "../../ui/lists.js";
import { base, controls } from "../../ui/styles.js";
import { SPEEDS } from "../player/player.js";

/** @import { Player } from "../player/player.js" */

/** @typedef {{ id: number, name: string, current: boolean }} Branch */

/** The value in the speed list that plays at a constant rate. */
const EVEN = "even";
const SPEED_NAMES = new Map([
  [0.25, "¼×"],
  [0.5, "½×"],
]);
/** The timeline's scales and their labels. */
const SCALES = [
  ["time", "time"],
  ["steps", "events"],
];

export class HistoryOptions extends BaseElement {
  static properties = {
    player: { attribute: false },
    branches: { attribute: false },
    logs: { attribute: false },
    stamp: { attribute: false },
  };

  static styles = [
    base,
    controls,
    css`
      :host {
        padding: 8px 16px 0 8px;
      }
      .open {
        width: 36px;
        padding: 0;
      }
      #options {
        position: fixed;
        inset: auto 8px auto auto;
        margin: 0;
        width: 264px;
        padding: 8px 6px;
        border: 1px solid var(--line);
        border-radius: 12px;
        background: var(--raised);
        color: var(--ink);
        box-shadow: 0 8px 28px rgb(0 0 0 / 18%);
        font-size: var(--s1);
      }
      p {
        padding: 2px 10px 4px;
        color: var(--dim);
        font-size: var(--s1);
      }
      label,
      .row {
        display: flex;
        align-items: center;
        justify-content: space-between;
        gap: 8px;
        min-height: 40px;
        padding: 3px 10px;
      }
      select {
        min-width: 0;
        max-width: 160px;
        padding: 2px 6px;
        font-size: var(--s1);
        text-overflow: ellipsis;
      }
      .switch button {
        padding: 2px 12px;
        font-size: var(--s1);
      }
      input {
        width: 18px;
        height: 18px;
        margin: 0;
        accent-color: var(--ink);
      }
    `,
  ];

  constructor() {
    super();
    /** @type {Player | null} */
    this.player = null;
    /** @type {Branch[]} */
    this.branches = [];
    /**
     * True if the log grid is shown, or null if the user has no choice.
     * @type {boolean | null}
     */
    this.logs = false;
    this.stamp = 0;
  }

  render() {
    const { player } = this;
    if (!player?.frame) return nothing;

    const scales = SCALES.map(([scale, name]) => {
      const choose = () => this.bubble("scale", scale);
      return html`<button aria-pressed=${player.scale === scale} @click=${choose}>${name}</button>`;
    });

    return html`
      <button class="open" popovertarget="options" title="History options" aria-label="History">⋯</button>
      <div id="options" popover role="group" aria-label="History"
        @beforetoggle=${this.place} @keydown=${keepKey}>
        <p>${this.pace(player)}</p>
        ${this.renderSpeed(player)}
        ${this.renderPointOfView(player)}
        <div class="row">Counted in
          <span class="switch" role="group" aria-label="Scale">${scales}</span>
        </div>
        <div class="row">Zoom
          <span class="switch" role="group" aria-label="Zoom">
            <button aria-label="Show more time" @click=${() => this.bubble("zoom", 2)}>−</button>
            <button aria-label="Show less time" @click=${() => this.bubble("zoom", 0.5)}>+</button>
          </span>
        </div>
        ${this.renderBranches()}
        ${this.renderLogsSwitch()}
      </div>`;
  }

  /** @param {Player} player */
  renderSpeed({ speed: current, pacing }) {
    const options = SPEEDS.map((speed) => {
      const label = SPEED_NAMES.get(speed) ?? `${speed}×`;
      return html`<option value=${speed} ?selected=${speed === current && !pacing.even}>${label}</option>`;
    });

    return html`
      <label>Speed
        <select id="speed" @change=${this.onSpeed}>
          ${options}
          <option value=${EVEN} ?selected=${pacing.even}
            title="Play at a constant rate, without speeding through quiet periods">${EVEN}</option>
        </select>
      </label>`;
  }

  renderLogsSwitch() {
    if (this.logs === null) return nothing;
    const toggle = () => this.bubble("logs", !this.logs);
    return html`
      <label>Logs <input type="checkbox" role="switch" .checked=${this.logs} @change=${toggle}></label>`;
  }

  /**
   * Renders the list of points of view.
   * @param {Player} player
   */
  renderPointOfView({ frame, seenAs }) {
    const places = [...(frame?.nodes ?? []), ...(frame?.clients ?? [])].map(({ name }) => name);
    return html`
      <label title="Dims what this server or client can't know">See as
        <select id="see-as" @change=${(/** @type {Event} */ event) => this.bubble("seeas", chosen(event))}>
          <option value="" ?selected=${seenAs === ""}>everyone</option>
          ${places.map((name) => html`<option value=${name} ?selected=${name === seenAs}>${name}</option>`)}
        </select>
      </label>`;
  }

  renderBranches() {
    if (this.branches.length < 2) return nothing;

    const onChange = (/** @type {Event} */ event) => this.bubble("branch", Number(chosen(event)));
    const options = this.branches.map(
      ({ id, name, current }) => html`<option value=${id} ?selected=${current}>${name}</option>`,
    );

    return html`
      <label>Branch
        <select id="branch" @change=${onChange}>${options}</select>
      </label>
      <div class="row">
        <span></span>
        <button @click=${() => this.bubble("together", null)}>Compare</button>
      </div>`;
  }

  /**
   * Describes the position in the run and the playback rate.
   * @param {Player} player
   */
  pace({ frame, moving, scale, pacing, at, clock }) {
    const moment = frame?.caption?.moment;
    const where = moment === undefined ? "At the beginning" : `Moment ${moment}`;
    if (!moving || scale !== "time") return clock.state === "playing" && !moving ? "Held" : where;
    if (pacing.even) return "Constant rate";
    const hurry = pacing.hurry(at);
    return hurry >= 1.5 ? `${where}, sped up ×${Math.round(hurry)}` : where;
  }

  /**
   * Positions the popover above its button, where it doesn't cover the timeline.
   * @param {ToggleEvent} event
   */
  place(event) {
    const popover = /** @type {HTMLElement} */ (event.target);
    const { top } = this.getBoundingClientRect();
    popover.style.bottom = `${innerHeight - top - 4}px`;
    popover.style.maxHeight = `${top - 8}px`;
    popover.style.overflow = "auto";
  }

  /** @param {Event} event */
  onSpeed(event) {
    const value = chosen(event);
    this.bubble("speed", { speed: value === EVEN ? 1 : Number(value), even: value === EVEN });
  }
}

define("playground-history-options", HistoryOptions);
