// The base class of the timelines that fit in a bar: a few rows of leaders with labelled ticks above them, followed by
// the clock.

import { guard } from "lit/directives/guard.js";
import { css, html, nothing, svg } from "../../ui/element.js";
import { base } from "../../ui/styles.js";
import { textWidth } from "../draw/labels.js";
import { shortened } from "../draw/shorten.js";
import { markStyles, renderLeadership } from "./marks.js";
import { Scrubber, scrubberStyles } from "./scrubber.js";
import { coordinateOf, labelPositionOn, placeLabels } from "./track-model.js";

/** @import { Player } from "../player/player.js" */

/**
 * @typedef {object} Geometry
 * @property {number} end how much of the run may be shown
 * @property {number} width
 * @property {number} height
 * @property {number} row the height of a row of leaders
 * @property {(place: number) => number} x converts a time or event number to pixels
 * @property {(row: number) => number} y returns the middle of a row
 */

/**
 * What a strip shows.
 * @typedef {object} Contents
 * @property {import("./track-model.js").Axis} axis
 * @property {number} end how much of the run may be shown
 * @property {number} rows
 * @property {string} clock
 * @property {(geometry: Geometry) => unknown} history renders everything but the playhead
 * @property {unknown[]} [inputs] anything besides the run that the history depends on
 */

/** The height of the labels above the leaders, and their font size. In pixels. */
export const LABELS = 17;
export const FONT = 13;

const styles = css`
  :host {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  [role="slider"] {
    flex: 1;
    align-self: stretch;
    contain: size;
  }
  svg {
    --s1: 13px;
    font-size: var(--s1);
    forced-color-adjust: none;
  }
  .clock {
    flex: none;
    width: 4.3em;
    /* A long time grows to the left. */
    display: flex;
    justify-content: end;
  }
  text {
    fill: var(--dim);
    dominant-baseline: central;
  }
  .axis {
    stroke: var(--line);
    stroke-width: 2;
  }
  .partition {
    fill: var(--red-pale);
  }
  .tick line {
    stroke: var(--edge);
  }
  .tick.fault line {
    stroke: var(--red);
  }
  .fault text {
    fill: var(--red);
  }
  .named text {
    font-weight: 650;
  }
  @media (forced-colors: active) {
    svg {
      background: var(--ground);
    }
  }
`;

export class Strip extends Scrubber {
  static styles = [base, scrubberStyles, markStyles, styles];

  /**
   * @param {Player} player
   * @param {Contents} contents
   */
  renderStrip(player, { axis, end, rows, clock, history, inputs = [] }) {
    const { width, height } = this.box;
    const row = (height - LABELS - 1) / rows;
    const x = (/** @type {number} */ place) => Math.round(axis.fractionOf(place) * width * 2) / 2;
    const y = (/** @type {number} */ n) => LABELS + (n + 0.5) * row;

    // During playback, most frames move the run's end by less than a pixel, and then only the playhead is redrawn.
    // The same goes for steps in a long run, for which the player keeps its history.
    // An action on the same pixel as the last one adds nothing either, so an extended history survives its hold.
    const { window, baseWindow } = player.run;
    const isPlaying = player.isTicking || (player.state === "started" && baseWindow);
    const action = window?.actions.at(-1);
    const version = isPlaying
      ? `${Math.round(x(end))} ${action && x(coordinateOf(action, player.scale))}`
      : window;
    const keys = [version, baseWindow, axis.coordinateAt(1), width, height, ...inputs];
    const run = svg`
      ${guard(keys, () => history({ end, width, height, row, x, y }))}
      <line class="playhead" transform="translate(${x(player.playhead)})" y1=${LABELS - 3} y2=${height - 1}
        stroke-width="3" stroke-linecap="round"></line>`;
    const picture = html`<svg aria-hidden="true" translate="no">${width > 0 ? run : nothing}</svg>`;
    return html`${this.renderSlider(player, picture, axis.coordinateAt, end)}<span class="clock">${clock}</span>`;
  }
}

/**
 * Renders a leader's bar in its row.
 * @param {Geometry} geometry
 * @param {{ from: number, to: number, row: number, isNewest: boolean }} leadership
 * @param {string[]} names the labels to try, longest first
 * @param {number[]} [marks] the x coordinates that the label must keep clear of
 */
export function renderLeader({ end, row: pitch, x, y }, { from, to, row, isNewest }, names, marks = []) {
  const [left, right] = [x(from), x(Math.min(to, end))];
  const bar = { left, right, middle: y(row), thickness: pitch - 1.5, radius: 3, isNewest };

  const labels = names.map((name) => ({
    name,
    x: labelPositionOn([left, right], marks, textWidth(name, FONT)),
  }));
  return renderLeadership(bar, bar.thickness >= FONT ? labels.find((label) => label.x !== null) : undefined);
}

/**
 * Renders ticks, with the labels that have room.
 * @param {Geometry} geometry
 * @param {{ x: number, label: string, className: string, room?: number }[]} ticks in order of priority. A label that is
 *   wider than `room` is shortened
 * @param {number} [bottom] how far down their lines go
 */
export function renderTicks({ width }, ticks, bottom = LABELS + 1) {
  const placed = placeLabels(ticks, width, ({ label, room = width }) =>
    Math.min(room, textWidth(label, FONT)),
  );
  const labels = ticks.map(({ label }) => label);

  return placed.map(
    ({ x, label, className, left, room = width }) => svg`
      <g class="tick ${className}">
        <line x1=${x} x2=${x} y1=${left === null ? LABELS - 3 : 1} y2=${bottom}></line>
        ${left === null ? nothing : svg`<text x=${left} y=${LABELS / 2 - 1}>${shortened(label, room, FONT, labels)}</text>`}
      </g>`,
  );
}
