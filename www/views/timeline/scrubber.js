// The base class of the timelines, which are all sliders that move the playhead when they are dragged.

import { noChange } from "lit";
import { BoxWatcher } from "../../ui/box-watcher.js";
import { drag } from "../../ui/drag.js";
import { BaseElement, css, html } from "../../ui/element.js";
import { formatPosition } from "../../ui/format.js";

/** @import { Player } from "../player/player.js" */

export const scrubberStyles = css`
  :host {
    font-size: var(--s1);
  }
  [role="slider"] {
    border-radius: 4px;
    cursor: ew-resize;
    touch-action: pan-y pinch-zoom;
    user-select: none;
    -webkit-user-select: none;
  }
  .clock {
    font-weight: 650;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
`;

export class Scrubber extends BaseElement {
  /** @type {import("lit").PropertyDeclarations} */
  static properties = { player: { attribute: false }, renderKey: { attribute: false } };

  /** The size of the slider. */
  box = new BoxWatcher(() => this.requestUpdate());

  constructor() {
    super();
    /** @type {Player | null} */
    this.player = null;
    this.renderKey = 0;
  }

  /**
   * @param {Player} player
   * @param {unknown} content
   * @param {(fraction: number) => number} coordinateAt returns the time or event number at a fraction of the width. A drag
   *   keeps the function that it started with, so the axis stays fixed
   * @param {number} [end] how far the playhead may be dragged
   */
  renderSlider({ playhead, scale, visited, state }, content, coordinateAt, end = visited[scale]) {
    /** @param {PointerEvent} press */
    const onPress = (press) => {
      const { x, width } = /** @type {Element} */ (press.currentTarget).getBoundingClientRect();
      drag(press, ({ clientX }) => this.bubble("scrub", Math.min(end, coordinateAt((clientX - x) / width))));
    };

    // A screen reader reads out every new value of a focused slider, which would drown the run's announcements.
    const isFrozen = state === "started" && this.renderRoot.activeElement !== null;
    const [now, text] = isFrozen ? [noChange, noChange] : [playhead, formatPosition(scale, playhead)];

    return html`
      <div role="slider" tabindex="0" aria-label="Playhead: use the arrow keys to move through the run"
        aria-valuemin="0" aria-valuemax=${Math.max(1, playhead, end)} aria-valuenow=${now}
        aria-valuetext=${text} @pointerdown=${onPress} ${this.box.target}>${content}</div>`;
  }
}
