// <playground-track> shows the whole run in one strip, followed by the clock: who led when, the commits, the user's
// actions and the partitions. Dragging across it moves through time.

import { guard } from "lit/directives/guard.js";
import { BoxWatcher } from "../../ui/box-watcher.js";
import { css, define, html, nothing, svg } from "../../ui/element.js";
import { formatPosition, formatSeconds } from "../../ui/format.js";
import { withNames } from "../../ui/names.js";
import { base } from "../../ui/styles.js";
import { textWidth } from "../draw/labels.js";
import { commitsOf, partitionsOf, pinOf, placeOf, roomOn } from "./overview-model.js";
import { Scrubber, scrubberStyles } from "./scrubber.js";
import { evenAxis, LEADER_ROWS, leadershipsOf, placeLabels, steppedAxis } from "./track-model.js";
import { termText } from "./window.js";

/** @import { Info, TimelineWindow } from "../../engine/types" */
/** @import { Player, Scale } from "../player/player.js" */
/** @import { Flag } from "./track-model.js" */

/**
 * @typedef {object} Geometry
 * @property {Scale} scale
 * @property {number} end how far the run has been played
 * @property {number} width
 * @property {number} height
 * @property {number} row the height of a row of leaders
 * @property {(place: number) => number} x converts a time or event number to pixels
 * @property {(row: number) => number} y returns the middle of a row
 */

/** The height of the labels above the leaders, and their font size. In pixels. */
const LABELS = 17;
const FONT = 13;
/** The height that a leader's bar needs for its name, in pixels. */
const NAMED_BAR = 13;

const styles = css`
  :host {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  [role="slider"] {
    flex: 1;
    min-width: 0;
    height: 100%;
  }
  svg {
    --s1: 13px;
    display: block;
    width: 100%;
    height: 100%;
    overflow: visible;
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
  .leadership rect {
    fill: var(--past);
  }
  .leadership.newest rect {
    fill: var(--now);
  }
  .leadership text {
    fill: var(--on-now);
  }
  .commit {
    fill: var(--data);
    stroke: var(--data-edge);
  }
  .pin line {
    stroke: var(--edge);
  }
  .pin.fault line,
  .flag line {
    stroke: var(--red);
  }
  .pin.fault text,
  .flag text {
    fill: var(--red);
  }
  .flag text,
  .stop text {
    font-weight: 650;
  }
  .stop line {
    stroke: var(--edge);
  }
  .playhead {
    stroke: var(--ink);
    stroke-width: 3;
    stroke-linecap: round;
  }
  @media (forced-colors: active) {
    svg {
      background: var(--ground);
    }
  }
`;

export class Track extends Scrubber {
  static properties = {
    flags: { attribute: false },
    stops: { attribute: false },
  };

  static styles = [base, scrubberStyles, styles];

  box = new BoxWatcher(() => this.requestUpdate());

  constructor() {
    super();
    /**
     * The moments of a failure, which are labelled instead of the actions.
     * @type {Flag[] | undefined}
     */
    this.flags = undefined;
    /**
     * The steps of an experiment. The track then fits the experiment, and labels them instead of the actions.
     * @type {Flag[] | undefined}
     */
    this.stops = undefined;
  }

  /** @param {Player} player */
  axisOf({ scale, visited }) {
    const stops = this.stops?.map((stop) => placeOf(stop, scale)) ?? [];
    const fits = stops.some((stop) => stop > 0 && stop >= visited[scale]);
    return fits ? steppedAxis(stops) : evenAxis(scale, visited[scale]);
  }

  /**
   * @param {Player} player
   * @returns {Geometry}
   */
  geometryOf(player) {
    const { scale, visited } = player;
    const { width, height } = this.box;
    const { shareOf } = this.axisOf(player);
    const row = (height - LABELS - 1) / LEADER_ROWS;

    return {
      scale,
      end: visited[scale],
      width,
      height,
      row,
      x: (place) => Math.round(shareOf(place) * width * 2) / 2,
      y: (n) => LABELS + (n + 0.5) * row,
    };
  }

  render() {
    const { player } = this;
    if (!player?.frame || !player.window || !player.info) return nothing;
    const { cursor, scale } = player;
    const clock = scale === "time" ? formatSeconds(cursor) : formatPosition(scale, cursor);

    const run = this.box.width > 0 ? this.renderRun(player, player.window, player.info) : nothing;
    const picture = html`<svg aria-hidden="true" translate="no">${run}</svg>`;
    return html`
      ${this.renderSlider(player, picture, this.axisOf(player).placeAt, { target: this.box.target })}
      <span class="clock">${clock}</span>`;
  }

  /**
   * @param {Player} player
   * @param {TimelineWindow} window
   * @param {Info} info
   */
  renderRun(player, window, info) {
    const { flags, stops } = this;
    const geometry = this.geometryOf(player);
    const { x, y, end, width, height } = geometry;

    // During playback most frames move the run's end by less than a pixel, so only the playhead is redrawn.
    const version = player.moving ? `${Math.round(x(end))} ${window.actions.length}` : player.edition;
    const history = () => svg`
      ${renderPartitions(geometry, window)}
      <line class="axis" x2=${width} y1=${y(0)} y2=${y(0)}></line>
      ${renderLeaders(geometry, window, info)} ${renderTicks(geometry, window, info, flags, stops)}`;

    return svg`
      ${guard([version, width, height, flags, stops], history)}
      <line class="playhead" transform="translate(${x(player.cursor)})"
        y1=${LABELS - 3} y2=${height - 1}></line>`;
  }
}

/**
 * @param {Geometry} geometry
 * @param {TimelineWindow} window
 */
function renderPartitions({ scale, end, height, x }, { actions }) {
  return partitionsOf(actions, scale).map(({ from, to }) => {
    const width = Math.max(0, x(to ?? end) - x(from));
    return svg`<rect class="partition" x=${x(from)} width=${width} height=${height}></rect>`;
  });
}

/**
 * Renders a bar for each leader, and a diamond for each commit on the bar of the server that made it.
 * @param {Geometry} geometry
 * @param {TimelineWindow} window
 * @param {Info} info
 */
function renderLeaders({ end, row: pitch, x, y }, window, info) {
  const { protocol } = info;
  const leaderships = leadershipsOf(window, end);
  const commits = commitsOf(window, x).map((commit) => {
    const leadership = leaderships.findLast(({ lane, from }) => lane === commit.lane && x(from) <= commit.x);
    return { x: commit.x, row: leadership?.row ?? 0 };
  });

  const thickness = pitch - 1.5;
  const bars = leaderships.map(({ lane, from, to, term, owner, row, isNewest }) => {
    const [left, right] = [x(from), x(Math.min(to, end))];
    const diamonds = commits.filter((commit) => commit.row === row).map((commit) => commit.x);
    const server = withNames(`n${lane + 1}`, info);
    const names = [`${server} ${protocol.leads} ${protocol.term} ${termText(term, owner)}`, server];
    const placed = names.map((name) => ({
      name,
      start: roomOn([left, right], diamonds, textWidth(name, FONT)),
    }));
    const label = thickness >= NAMED_BAR ? placed.find(({ start }) => start !== null) : undefined;

    return svg`
      <g class="leadership ${isNewest ? "newest" : ""}">
        <rect x=${left} y=${y(row) - thickness / 2}
          width=${Math.max(1, right - left)} height=${thickness} rx="3"></rect>
        ${label ? svg`<text x=${label.start} y=${y(row)}>${label.name}</text>` : nothing}
      </g>`;
  });

  const size = Math.min(5.5, pitch / 2 + 1);
  const sides = `l${size} ${size}l${-size} ${size}l${-size} ${-size}z`;
  const diamonds = commits.map((commit) => `M${commit.x} ${y(commit.row) - size}${sides}`);
  return svg`${bars}<path class="commit" d=${diamonds.join("")}></path>`;
}

/**
 * Renders a tick for each action, flag and stop, with the labels that have room.
 * @param {Geometry} geometry
 * @param {TimelineWindow} window
 * @param {Info} info
 * @param {Flag[]} [flags]
 * @param {Flag[]} [stops]
 */
function renderTicks({ scale, width, x }, { actions }, info, flags = [], stops = []) {
  /** @type {(flag: Flag, look: string) => { x: number, label: string, look: string }} */
  const tickOf = (flag, look) => ({ x: x(placeOf(flag, scale)), label: withNames(flag.label, info), look });
  const named = [
    // The failure itself is the last flag, and matters most.
    ...flags.toReversed().map((flag) => tickOf(flag, "flag")),
    ...stops.map((stop) => tickOf(stop, "stop")),
  ];

  // Of several actions on the same pixel, only the first is drawn.
  const pins = new Map();
  for (const action of actions.filter(({ refused }) => !refused)) {
    const { label, isFault } = pinOf(action);
    const pin = tickOf({ ...action, label: named.length > 0 ? "" : label }, isFault ? "pin fault" : "pin");
    if (!pins.has(pin.x)) pins.set(pin.x, pin);
  }

  const ticks = placeLabels([...named, ...pins.values()], width, (text) => textWidth(text, FONT));
  return ticks.map(
    ({ x, label, look, left }) => svg`
      <g class=${look}>
        <line x1=${x} x2=${x} y1=${left === null ? LABELS - 3 : 1} y2=${LABELS + 1}></line>
        ${left === null ? nothing : svg`<text x=${left} y=${LABELS / 2 - 1}>${label}</text>`}
      </g>`,
  );
}

define("playground-track", Track);
