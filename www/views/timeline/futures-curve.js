// The *When was it too late?* curve below the timeline. It shows how many of each moment's futures end in the
// violation, and marks the event that the missing rule would have prevented. The curve borrows the timeline's
// axis, so a moment is always directly below the playhead that points at it.

import { drag } from "../../ui/drag.js";
import { BaseElement, css, define, html, nothing, svg } from "../../ui/element.js";
import { base, controls } from "../../ui/styles.js";

/** @import { FuturesView } from "../../engine/types" */
/** @import { Player } from "../player/player.js" */

/**
 * A timeline's horizontal axis.
 * @typedef {object} Axis
 * @property {Element | null} lanes the element that the axis spans
 * @property {(cursor: number) => number} placeOf converts a time or step to a fraction of that width
 */

/** The percentages that the vertical scale labels. */
const TICKS = [100, 50, 0];

/**
 * Returns a moment's position as a percentage of the width, if the moments are evenly spaced. This is for
 * pictures that have no timeline.
 * @param {FuturesView} view
 * @param {number} index
 */
export function acrossOf({ moments }, index) {
  return (100 * (index + 0.5)) / moments.length;
}

/**
 * Returns the percentage of a moment's futures that end in the violation.
 * @param {FuturesView["moments"][0]} moment
 */
export function shareOf({ broken, of }) {
  return of ? (100 * broken) / of : 0;
}

/**
 * Returns the outline of the curve computed so far, in a 100 by 100 square. It is a staircase, because a
 * moment's share holds until the next moment.
 * @param {FuturesView} view
 * @param {(index: number) => number} [across] returns a moment's position, and the end of the run for the
 *   index after the last moment
 */
export function outlineOf(view, across = (index) => Math.min(100, acrossOf(view, index))) {
  const known = view.moments.filter(({ of }) => of > 0);
  if (!known.length || view.isFlat) return "";
  const stairs = known.map(
    (moment, n) => `V${(100 - shareOf(moment)).toFixed(1)}H${across(n + 1).toFixed(2)}`,
  );
  return `M${across(0).toFixed(2)} 100${stairs.join("")}V100Z`;
}

export class FuturesCurve extends BaseElement {
  static properties = {
    view: { attribute: false },
    player: { attribute: false },
    axisOf: { attribute: false },
  };

  static styles = [
    base,
    controls,
    css`
      :host {
        grid-column: 1 / -1;
        position: relative;
        padding: 30px 0 12px;
        font-size: var(--s1);
        line-height: 1.45;
      }
      h2,
      .plot,
      .said {
        margin-left: var(--left, 0);
        width: var(--width, auto);
      }
      h2 {
        padding-right: 28px;
        font-size: inherit;
        font-weight: 650;
      }
      .close {
        position: absolute;
        top: 28px;
        right: 0;
        min-height: 24px;
        width: 24px;
        padding: 0;
        border: 0;
        background: none;
      }
      .plot {
        margin-block: 12px 10px;
        cursor: pointer;
        touch-action: pan-y;
      }
      svg {
        display: block;
        width: 100%;
        height: 56px;
        overflow: visible;
      }
      .flat svg {
        height: 8px;
      }
      path {
        fill: color-mix(in srgb, var(--red) 28%, transparent);
        stroke: var(--red);
        stroke-width: 1.5;
        vector-effect: non-scaling-stroke;
      }
      line {
        stroke: var(--line);
      }
      .base {
        stroke: var(--edge);
        stroke-width: 2;
      }
      .here {
        stroke: var(--ink);
        stroke-width: 2;
      }
      circle {
        fill: var(--red);
        stroke: var(--ground);
        stroke-width: 2;
      }
      text {
        fill: var(--dim);
      }
      .tick {
        text-anchor: end;
        dominant-baseline: central;
      }
      .said {
        min-height: 1.45em;
      }
      .said button {
        min-height: 0;
        margin-right: 0.8em;
      }
      @media (max-width: 720px) {
        :host {
          padding: 8px 0 0;
        }
        h2,
        .said {
          margin-left: 0;
          width: auto;
        }
        .close {
          top: 4px;
        }
        svg {
          height: 40px;
        }
        .rescue {
          display: none;
        }
      }
    `,
  ];

  measured = /** @type {Element} */ (this);

  constructor() {
    super();
    /** @type {FuturesView | null} */
    this.view = null;
    /** @type {Player | null} */
    this.player = null;
    /**
     * Returns the axis of the timeline above the curve.
     * @type {() => Axis | undefined}
     */
    this.axisOf = () => undefined;
  }

  updated() {
    this.measure();
  }

  /** Gives the plot the same left and right edges as the timeline's lanes. */
  measure() {
    const lanes = this.axisOf()?.lanes?.getBoundingClientRect();
    if (!lanes?.width) return;
    this.style.setProperty("--left", `${lanes.x - this.getBoundingClientRect().x}px`);
    this.style.setProperty("--width", `${lanes.width}px`);
  }

  /** The index of the moment at the playhead, or −1 if there is none. */
  get here() {
    return this.view?.moments.findIndex(({ position }) => position === this.player?.frame?.position) ?? -1;
  }

  /**
   * Returns a function that gives a moment's position as a percentage of the width (see `outlineOf`).
   * @param {FuturesView} view
   * @param {Player} player
   */
  scaleOf({ moments }, { scale, visited }) {
    const axis = this.axisOf();
    const cursors = moments.map(({ at, position }) => (scale === "time" ? at : position));
    cursors.push(Math.max(visited[scale], ...cursors));
    return (/** @type {number} */ index) => 100 * clamped(axis?.placeOf(cursors[index]) ?? 0);
  }

  render() {
    const { view, player } = this;
    if (!view || !player) return html`<p class="said" role="status">Simulating possible futures…</p>`;

    return html`
      <h2>${view.isFlat ? "When was it too late?" : view.question}</h2>
      <button class="close" aria-label="Close" @click=${() => this.emit("close")}>✕</button>
      <div class="plot ${view.isFlat ? "flat" : ""}" @pointerdown=${this.onPress}>
        ${this.renderCurve(view, player)}
      </div>
      ${this.renderWords(view)}`;
  }

  /**
   * @param {FuturesView} view
   * @param {Player} player
   */
  renderCurve(view, player) {
    const { turn, rescues, moments, isFlat } = view;
    const across = this.scaleOf(view, player);
    const x = (/** @type {number} */ index) => `${across(index).toFixed(2)}%`;
    const y = (/** @type {number} */ share) => `${(100 - share).toFixed(1)}%`;
    const here = `${(100 * clamped(this.axisOf()?.placeOf(player.cursor) ?? 0)).toFixed(2)}%`;

    /** @param {number} share */
    const tick = (share) => svg`
      <line x2="100%" y1=${y(share)} y2=${y(share)}></line>
      <text class="tick" x="-8" y=${y(share)}>${share}%</text>`;
    const rescueLabels = rescues.map(
      ([index, text]) => svg`<text class="rescue" x=${x(index)} dx="8" y="1.2em">${text}</text>`,
    );
    /** @param {number} index */
    const dot = (index) =>
      svg`<circle cx=${x(index)} cy=${y(isFlat ? 0 : shareOf(moments[index]))} r="7"></circle>`;
    const [turnIndex] = turn ?? [];

    return svg`
      <svg aria-hidden="true">
        ${isFlat ? nothing : TICKS.map(tick)}
        <svg viewBox="0 0 100 100" preserveAspectRatio="none"><path d=${outlineOf(view, across)}></path></svg>
        <line class="base" x2="100%" y1="100%" y2="100%"></line>
        ${rescueLabels}
        <line class="here" x1=${here} x2=${here} y1="-6" y2="100%"></line>
        ${turnIndex === undefined ? nothing : dot(turnIndex)}
      </svg>`;
  }

  /**
   * Renders the count at the playhead and the way back to the dot. At the dot, the headline has the count.
   * @param {FuturesView} view
   */
  renderWords({ turn, moments, rarity, isDone }) {
    const { here } = this;
    const [turnIndex] = turn ?? [];
    const isAtTurn = here === turnIndex;
    const count = !isAtTurn && moments[here]?.of ? moments[here].text : "";
    /** @type {(event: string, label: string, index: number) => unknown} */
    const link = (event, label, index) =>
      html`<button class="plain" @click=${() => this.emit(event, moments[index].position)}>${label}</button>`;

    return html`
      <p class="said" role="status">
        ${count}
        ${turnIndex !== undefined && !isAtTurn ? link("pick", "Go to the dot", turnIndex) : nothing}
        ${isDone ? link("compare", "See two futures", here >= 0 ? here : (turnIndex ?? 0)) : nothing}
        <span class="dim">${rarity}</span>
      </p>`;
  }

  /**
   * Pressing under the curve opens two futures. Pressing above it jumps to that moment.
   * @param {PointerEvent} press
   */
  onPress(press) {
    const { view, player } = this;
    const { x, y, width, height } = /** @type {HTMLElement} */ (press.currentTarget).getBoundingClientRect();
    if (!view || !player) return;

    // The axis may shift as the playhead moves, so keep the positions fixed during the drag.
    const places = view.moments.map((_, index) => index).map(this.scaleOf(view, player));
    /** @param {number} clientX */
    const momentAt = (clientX) => {
      const index = places.findLastIndex((place) => place <= (100 * (clientX - x)) / width);
      return view.moments[Math.max(0, index)];
    };

    const pressed = momentAt(press.clientX);
    const isOnArea = !view.isFlat && 100 * (1 - (press.clientY - y) / height) < shareOf(pressed);
    if (view.turn && press.target instanceof SVGCircleElement)
      this.emit("pick", view.moments[view.turn[0]].position);
    else if (isOnArea && view.isDone) this.emit("compare", pressed.position);
    else drag(press, ({ clientX }) => this.emit("pick", momentAt(clientX).position));
  }
}

/** @param {number} fraction */
function clamped(fraction) {
  return Math.max(0, Math.min(1, fraction));
}

define("playground-futures", FuturesCurve);
