// The message diagram. Each server has a row with its name and its lane, and the log grid can be shown next to
// them. Dragging across the lanes moves through time.

import "../log-grid/grid.js";
import "./options.js";
import { coloursOfRun } from "../../ui/colour.js";
import { drag } from "../../ui/drag.js";
import { BaseElement, css, define, html, nothing } from "../../ui/element.js";
import { formatPosition } from "../../ui/format.js";
import { base, controls } from "../../ui/styles.js";
import { onTheme, palette } from "../../ui/theme.js";
import { paint } from "../draw/canvas.js";
import { asksForEntry, openAnswers } from "../player/story/picture-answers.js";
import { playheadWords } from "./axis.js";
import { timelineStrokes } from "./diagram.js";
import { chartOf, placeAt, playheadAt } from "./view.js";
import { sameWindow } from "./window.js";

/** @import { Player } from "../player/player.js" */

/** The space above the lanes for actions, and below them for the axis. */
export const HEAD = 30;
export const AXIS = 24;
/** At or below this screen width, in pixels, the log grid replaces the lanes. */
const NARROW = 720;

export class Timeline extends BaseElement {
  static properties = {
    player: { attribute: false },
    row: { attribute: false },
    stamp: { attribute: false },
    why: { attribute: false },
    branches: { attribute: false },
    offersLogs: { attribute: false },
    wantsLogs: { attribute: false },
    isCrowded: { attribute: false },
  };

  static styles = [
    base,
    controls,
    css`
      :host {
        container-type: inline-size;
        display: grid;
        grid-template-columns: auto minmax(0, 1fr) auto auto;
        background: var(--ground);
        overflow: hidden;
      }
      .names {
        padding: var(--head) 0 0 12px;
      }
      .names button {
        display: block;
        white-space: nowrap;
        height: var(--row);
        min-height: 0;
        width: 100%;
        text-align: left;
        padding: 0 8px 0 4px;
        border: 0;
        border-radius: 6px;
        background: none;
        font-weight: 700;
        font-size: var(--s1);
      }
      .names span {
        display: block;
        white-space: nowrap;
        height: var(--row);
        line-height: var(--row);
        padding: 0 10px 0 4px;
        font-weight: 700;
        font-size: var(--s1);
      }
      .names button.client {
        color: var(--dim);
        font-weight: 500;
      }
      .names button:hover {
        background: var(--press);
      }
      .lanes {
        position: relative;
        min-width: 0;
        min-height: var(--lanes);
        cursor: ew-resize;
        touch-action: pan-y;
      }
      canvas {
        position: absolute;
        inset: 0;
        width: 100%;
        height: 100%;
      }
      .clock {
        position: absolute;
        top: calc(var(--lanes) - var(--axis));
        left: 0;
        width: max-content;
        line-height: var(--axis);
        color: var(--ink);
        font-size: var(--s1);
        font-weight: 600;
        font-variant-numeric: tabular-nums;
        white-space: nowrap;
      }
      .scrubber {
        position: absolute;
        inset: 0;
        border-radius: 4px;
      }
      .scrubber:focus-visible {
        outline-offset: -3px;
      }
      playground-log-grid {
        width: min(46cqw, 520px);
        margin-left: 16px;
        --pitch: 24px;
      }
      @container (width <= 720px) {
        :host([tabled]) :is(.names, .lanes) {
          display: none;
        }
        playground-log-grid {
          grid-column: 1 / 4;
          width: auto;
          max-height: 36dvh;
          margin: 4px 0 8px;
        }
      }
    `,
  ];

  /** True if the run is read-only, so that names don't open menus. */
  fixed = false;
  /** @type {import("../../engine/types").Info | null} */
  crowded = null;
  /** The row count and height that the styles were last set for. */
  sized = "";
  size = { width: 0, height: 0 };
  font = "sans-serif";
  /**
   * The last window painted, or an earlier one that is equal to it.
   * @type {import("../../engine/types").TimelineWindow | null}
   */
  window = null;
  /**
   * The inputs to the last paint.
   * @type {unknown[]}
   */
  painted = [];
  /**
   * The pointer's x coordinate in pixels. Routine messages are expanded near it.
   * @type {number | null}
   */
  hover = null;
  sizes = new ResizeObserver(() => this.measure());

  constructor() {
    super();
    /** @type {Player | null} */
    this.player = null;
    /** The height of a row. */
    this.row = 30;
    this.stamp = 0;

    /**
     * The selected cause of a “why?”.
     * @type {import("../../engine/types").WhyStep | null}
     */
    this.why = null;
    /** @type {import("./options.js").Branch[]} */
    this.branches = [];

    /** False if the screen already has a log grid. */
    this.offersLogs = true;
    /** True if the user has asked for the log grid. */
    this.wantsLogs = false;
    /**
     * Whether a log doesn't fit next to its server, and the run in which that last happened. The grid stays
     * open for the rest of that run.
     */
    this.isCrowded = false;
  }

  connectedCallback() {
    super.connectedCallback();
    this.stopTheme = onTheme(() => this.redraw());
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.stopTheme?.();
    this.player?.setDiagramWidth(0);
  }

  /** @returns {import("./futures-curve.js").Axis} */
  get axis() {
    const { view, scale } = /** @type {Player} */ (this.player);
    return { lanes: this.lanes, placeOf: (at) => (playheadAt(scale, at) - view.from) / view.span };
  }

  firstUpdated() {
    this.sizes.observe(this.lanes);
    this.measure();
    document.fonts.ready.then(() => this.redraw()); // a canvas doesn't repaint when its font arrives
  }

  /** @returns {HTMLElement} */
  get lanes() {
    return /** @type {HTMLElement} */ (this.renderRoot.querySelector(".lanes"));
  }

  measure() {
    const { clientWidth: width, clientHeight: height } = this.lanes;
    this.size = { width, height };
    this.font = getComputedStyle(this).fontFamily;

    if (width > 0) this.player?.setDiagramWidth(width);
    this.redraw();
  }

  redraw() {
    this.painted = [];
    this.draw();
  }

  /** @param {Map<string, unknown>} changed */
  updated(changed) {
    // If only the time has changed, the app has already drawn the lanes.
    const onlyClock = changed.size === 1 && changed.has("stamp");
    if (!onlyClock) this.draw();
  }

  /**
   * Whether to show the log grid, because the user asked for it, a question needs it, or the logs don't fit
   * on the stage. On a phone it replaces the lanes, so it only opens by itself for a question.
   */
  get showsLogs() {
    const { frame, info } = this.player ?? {};
    if (!this.offersLogs || !frame?.nodes.some(({ cells }) => cells.length > 0)) return false;
    const isMissed =
      innerWidth > NARROW ? info === this.crowded : this.isCrowded && openAnswers(frame).length > 0;
    return this.wantsLogs || isMissed || asksForEntry(frame);
  }

  willUpdate() {
    this.toggleAttribute("tabled", this.showsLogs);
    if (this.isCrowded) this.crowded = this.player?.info ?? null;

    const { nodes = [], clients = [] } = this.player?.frame ?? {};
    const rows = nodes.length + clients.length;
    const key = `${rows} of ${this.row}`;
    if (key === this.sized) return;

    this.sized = key;
    this.style.setProperty("--row", `${this.row}px`);
    this.style.setProperty("--head", `${HEAD}px`);
    this.style.setProperty("--axis", `${AXIS}px`);
    this.style.setProperty("--lanes", `${HEAD + rows * this.row + AXIS}px`);
  }

  render() {
    const { frame = null, info = null } = this.player ?? {};
    const grid = html`
      <playground-log-grid .player=${this.player} .stamp=${this.stamp}></playground-log-grid>`;
    const onZoom = (/** @type {CustomEvent<number>} */ { detail }) => this.zoom(detail);
    const onLogs = (/** @type {CustomEvent<boolean>} */ { detail }) => (this.wantsLogs = detail);

    return html`
      <div class="names" translate="no">
        ${frame?.nodes.map(({ id, name }) => this.renderName(name, info?.labels?.[id - 1] ?? name, ""))}
        ${frame?.clients.map(({ name }) => this.renderName(name, name, "client"))}
      </div>
      <div class="lanes" @pointerdown=${this.onPress} @pointermove=${this.onMove}
        @pointerleave=${() => this.pointAt(null)} @wheel=${this.onWheel}>
        <canvas class="lines" aria-hidden="true"></canvas>
        <span class="clock" aria-hidden="true"></span>
        ${this.renderScrubber()}
      </div>
      ${this.showsLogs ? grid : nothing}
      <playground-history-options .player=${this.player} .branches=${this.branches}
        .logs=${this.offersLogs ? this.wantsLogs : null} .stamp=${this.stamp}
        @zoom=${onZoom} @logs=${onLogs}></playground-history-options>`;
  }

  /**
   * @param {string} place
   * @param {string} name
   * @param {string} kind
   */
  renderName(place, name, kind) {
    if (this.fixed) return html`<span class=${kind}>${name}</span>`;

    const ask = (/** @type {Event} */ event) => this.ask(place, event);
    return html`
      <button class=${kind} aria-haspopup="menu" aria-label="${name}, actions"
        @click=${ask}>${name}</button>`;
  }

  renderScrubber() {
    const { cursor: now = 0, visited, scale = "time" } = this.player ?? {};
    return html`
      <div class="scrubber" role="slider" tabindex="0"
        aria-label="Playhead: use the arrow keys to move between moments"
        aria-valuemin="0" aria-valuemax=${Math.max(1, now, visited?.[scale] ?? 0)}
        aria-valuenow=${now} aria-valuetext=${formatPosition(scale, now)}></div>`;
  }

  /**
   * Repaints the lanes if anything has changed (during playback, by at least a pixel), and updates the
   * playhead's label.
   */
  draw() {
    const { width, height } = this.size;
    const plain = chartOf(this.player, { width, top: HEAD, row: this.row });
    if (!plain || width < 20) return;

    if (!sameWindow(this.window, plain.window)) this.window = plain.window;
    const window = this.window ?? plain.window;
    const chart = {
      ...plain,
      window,
      pointOfView: this.player?.pointOfView,
      hover: this.hover,
      why: this.why,
    };

    const { info, from, to, at, scale, edge, pointOfView, hover, why } = chart;
    const geometry = [from, to, this.player?.moving ? edge : at, hover, this.row, width, height];
    const canvasInputs = [window, info, scale, pointOfView, why, ...geometry];
    /**
     * @param {unknown} part
     * @param {number} n
     */
    const isNew = (part, n) => part !== this.painted[n];
    const inputs = [...canvasInputs, at];
    if (!inputs.some(isNew)) return;

    const colours = coloursOfRun(palette(), this.player?.frame?.nodes);
    const look = { width, height, colours, font: this.font };
    const canvas = /** @type {HTMLCanvasElement} */ (this.renderRoot.querySelector("canvas"));
    if (canvasInputs.some(isNew)) paint(canvas, timelineStrokes(chart), look);
    this.painted = inputs;
    this.placeClock(chart);
  }

  /**
   * Updates the playhead's label, which changes on every frame.
   * @param {import("./diagram.js").Chart} chart
   */
  placeClock(chart) {
    const clock = /** @type {HTMLElement} */ (this.renderRoot.querySelector(".clock"));
    const { text, x, half } = playheadWords(chart);
    // Setting identical text would still trigger a layout.
    if (clock.textContent !== text) clock.textContent = text;
    clock.style.translate = `${x - half}px`;
  }

  /**
   * @param {string} target
   * @param {Event} event
   */
  ask(target, event) {
    const element = /** @type {HTMLElement} */ (event.currentTarget);
    const box = element.getBoundingClientRect();
    // Clicking a name always opens its menu and never answers a question.
    const detail = { target, at: { x: box.right, y: box.y }, element, menu: true };
    this.bubble("ask", detail);
  }

  /** @param {number} factor */
  zoom(factor) {
    if (!this.player) return;
    this.player.view.zoom(factor, this.player.cursor);
    this.player.refresh();
  }

  /** @param {WheelEvent} event */
  onWheel(event) {
    const player = this.player;
    const sideways = Math.abs(event.deltaX) > Math.abs(event.deltaY) || event.shiftKey;
    if (!player || (!event.ctrlKey && !sideways)) return;

    event.preventDefault();
    if (event.ctrlKey) this.zoom(event.deltaY > 0 ? 1.2 : 1 / 1.2);
    else {
      player.view.pan((event.deltaX || event.deltaY) / 1000);
      player.scrub(Math.max(player.view.from, Math.min(player.cursor, player.view.to)));
    }
  }

  /** @param {PointerEvent} press */
  onPress(press) {
    const { player, lanes } = this;
    if (player)
      drag(press, ({ clientX }) =>
        this.bubble("scrub", placeAt(player, lanes.getBoundingClientRect(), clientX)),
      );
  }

  /** @param {PointerEvent} event */
  onMove({ buttons, clientX }) {
    if (buttons === 0) this.pointAt(clientX - this.lanes.getBoundingClientRect().x);
  }

  /** @param {number | null} x */
  pointAt(x) {
    if (x === this.hover) return;
    this.hover = x;
    this.draw();
  }
}

define("playground-rows", Timeline);
