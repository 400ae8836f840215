// The message diagram, which fills the space that it's given. Each server and client has a row with its name and
// its lane. Dragging across the lanes moves through time.

import { coloursOfRun } from "../../ui/colour.js";
import { css, define, html, nothing } from "../../ui/element.js";
import { checkboxItem, menuItem, radioItem, submenu } from "../../ui/menu-item.js";
import { base, controls } from "../../ui/styles.js";
import { onTheme, palette } from "../../ui/theme.js";
import { paint } from "../draw/canvas.js";
import { playheadWords } from "./axis.js";
import { timelineStrokes } from "./diagram.js";
import { Scrubber, scrubberStyles } from "./scrubber.js";
import { chartOf } from "./view.js";
import { sameWindow } from "./window.js";

/** The space above the lanes for actions, and below them for the axis. */
const HEAD = 30;
const AXIS = 24;
/** The limits on the height of a lane, in pixels. */
const MIN_ROW = 13;
const MAX_ROW = 64;

export class Timeline extends Scrubber {
  static properties = {
    why: { attribute: false },
    size: { state: true },
  };

  static styles = [
    base,
    controls,
    scrubberStyles,
    css`
      :host {
        display: grid;
        grid-template-columns: auto minmax(0, 1fr);
        align-content: safe center;
        min-height: 0;
        overflow: hidden auto;
        scrollbar-width: thin;
      }
      .names {
        padding: var(--head) 0 0;
      }
      .names > * {
        display: block;
        width: 100%;
        height: var(--row);
        min-height: 0;
        padding: 0 8px 0 4px;
        border: 0;
        background: none;
        font-weight: 700;
        line-height: var(--row);
        text-align: left;
        white-space: nowrap;
      }
      .names button.client {
        color: var(--dim);
        font-weight: 500;
      }
      @media (hover: hover) {
        .names button:hover {
          background: var(--press);
        }
      }
      .lanes {
        position: relative;
        min-width: 0;
        min-height: var(--lanes);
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
      }
      [role="slider"] {
        position: absolute;
        inset: 0;
        outline-offset: -3px;
      }
    `,
  ];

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
  measured = /** @type {Element} */ (this);

  constructor() {
    super();
    /**
     * The selected cause of a “why?”.
     * @type {import("../../engine/types").WhyStep | null}
     */
    this.why = null;
    /** The width of the lanes, and the height that the element has. */
    this.size = { width: 0, height: 0 };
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

  firstUpdated() {
    document.fonts.ready.then(() => this.redraw()); // a canvas doesn't repaint when its font arrives
  }

  /** @returns {HTMLElement} */
  get lanes() {
    return /** @type {HTMLElement} */ (this.renderRoot.querySelector(".lanes"));
  }

  get rowCount() {
    const { nodes = [], clients = [] } = this.player?.frame ?? {};
    return Math.max(1, nodes.length + clients.length);
  }

  /** The height of a row, in pixels. */
  get row() {
    return Math.max(MIN_ROW, Math.min(MAX_ROW, Math.floor((this.size.height - HEAD - AXIS) / this.rowCount)));
  }

  get lanesHeight() {
    return HEAD + this.rowCount * this.row + AXIS;
  }

  measure() {
    this.size = { width: this.lanes.clientWidth, height: this.clientHeight };
    this.font = getComputedStyle(this).fontFamily;
    this.player?.setDiagramWidth(this.size.width);
  }

  redraw() {
    this.painted = [];
    this.draw();
  }

  updated() {
    this.draw();
  }

  render() {
    const { player } = this;
    const { frame = null, info = null } = player ?? {};
    const sizes = `--row: ${this.row}px; --head: ${HEAD}px; --axis: ${AXIS}px; --lanes: ${this.lanesHeight}px`;

    return html`
      <div class="names" translate="no" .style=${sizes}>
        ${frame?.nodes.map(({ id, name }) => this.renderName(name, info?.labels?.[id - 1] ?? name, ""))}
        ${frame?.clients.map(({ name }) => this.renderName(name, name, "client"))}
      </div>
      <div class="lanes" .style=${sizes} @pointermove=${this.onMove}
        @pointerleave=${() => this.pointAt(null)} @wheel=${this.onWheel}>
        <canvas class="lines" aria-hidden="true"></canvas>
        <span class="clock" aria-hidden="true"></span>
        ${player && this.renderSlider(player, nothing, (share) => player.view.from + share * player.view.span)}
      </div>`;
  }

  /** Returns the diagram's items for the menu of the screen that shows it. */
  menuItems() {
    const { player } = this;
    if (!player?.frame) return [];

    const { nodes, clients } = player.frame;
    const pointsOfView = ["", ...[...nodes, ...clients].map(({ name }) => name)].map((name) =>
      radioItem(name || "Everyone", name === player.seenAs, () => player.seeAs(name)),
    );
    return [
      menuItem("Zoom in", () => player.zoom(0.5)),
      menuItem("Zoom out", () => player.zoom(2)),
      checkboxItem("Count in events", player.scale === "steps", (isOn) =>
        player.setScale(isOn ? "steps" : "time"),
      ),
      submenu("See as", pointsOfView),
    ];
  }

  /**
   * @param {string} place
   * @param {string} name
   * @param {string} kind
   */
  renderName(place, name, kind) {
    if (this.player?.isFixed) return html`<span class=${kind}>${name}</span>`;

    // Clicking a name always opens its menu and never answers a question.
    const ask = (/** @type {Event} */ { currentTarget }) =>
      this.bubble("ask", { target: place, element: currentTarget, menu: true });
    return html`
      <button class=${kind} aria-haspopup="menu" aria-label="${name}, actions"
        @click=${ask}>${name}</button>`;
  }

  /**
   * Repaints the lanes if anything has changed (during playback, by at least a pixel), and updates the
   * playhead's label.
   */
  draw() {
    const [{ width }, height] = [this.size, this.lanesHeight];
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
    const surface = { width, height, colours, font: this.font };
    const canvas = /** @type {HTMLCanvasElement} */ (this.renderRoot.querySelector("canvas"));
    if (canvasInputs.some(isNew)) paint(canvas, timelineStrokes(chart), surface);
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

  /** @param {WheelEvent} event */
  onWheel(event) {
    const player = this.player;
    const sideways = Math.abs(event.deltaX) > Math.abs(event.deltaY) || event.shiftKey;
    if (!player || (!event.ctrlKey && !sideways)) return;

    event.preventDefault();
    if (event.ctrlKey) player.zoom(event.deltaY > 0 ? 1.2 : 1 / 1.2);
    else player.pan((event.deltaX || event.deltaY) / 1000);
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
