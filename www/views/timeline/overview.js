// The timeline by server, which shows when each server was leading or down, and labels the latest moments. Dragging
// across it moves through time.

import { css, define, html, nothing, svg } from "../../ui/element.js";
import { base } from "../../ui/styles.js";
import { textWidth } from "../draw/labels.js";
import { markStyles, renderLeadership } from "./marks.js";
import { fractionOfMoment, momentsOf, PACE, positionOf, timeAt } from "./moments.js";
import { Scrubber, scrubberStyles } from "./scrubber.js";
import { lanesOf, rankOf } from "./window.js";

/** @import { TimelineWindow } from "../../engine/types" */
/** @import { Player } from "../player/player.js" */
/** @import { Milestone } from "./moments.js" */

/**
 * The timeline's geometry. `x` converts a time or event number to pixels, and `y` gives the middle of a lane.
 * @typedef {object} Geometry
 * @property {number} end how far the run has been played
 * @property {number} count the number of lanes
 * @property {number} row the height of a lane
 * @property {number} bottom
 * @property {number} left where the lanes begin, after their names
 * @property {number} right
 * @property {string[]} names each lane's server
 * @property {number} bar the thickness of a leader's bar
 * @property {Milestone[]} moments
 * @property {(at: number) => number} x
 * @property {(share: number) => number} at the time or event number at a fraction of the lanes' width
 * @property {(lane: number) => number} y
 */

/** The minimum room for the servers' names, in pixels. */
const LEFT = 26;
/** The height that a lane needs for its name, in pixels. */
const NAMED_ROW = 12;
/** The maximum thickness of a leader's bar: in pixels, and as a share of its lane. */
const BAR = { pixels: 9, share: 0.6 };
/** How far the playhead extends above the lanes, in pixels. */
const PLAYHEAD_RISE = 8;
/** The height of all the lanes: normally, and for a large cluster. In pixels. */
const HEIGHT = { small: 60, large: 75 };
const LARGE_CLUSTER = 5;
const FONT = 14;
/** The room after a server's name, in pixels. It also allows for the name's bold type. */
const NAME_GAP = 12;

const styles = css`
  :host {
    position: relative; /* the playhead overlaps the stage */
  }
  svg {
    height: var(--height);
  }
  text {
    fill: var(--ink);
    font-weight: 650;
    font-variant-numeric: tabular-nums;
  }
  .name {
    dominant-baseline: central;
  }
  .lane {
    stroke: var(--line);
    stroke-width: 1.5;
  }
  .played {
    stroke: var(--edge);
    stroke-width: 1.5;
  }
  .gap {
    stroke: var(--ground);
    stroke-width: 3;
  }
  .down {
    stroke: var(--red);
    stroke-width: 2;
    stroke-dasharray: 2 4;
  }
  .moment line {
    stroke: var(--line);
    stroke-width: 1.5;
  }
  .moment text {
    font-weight: 400;
  }
  .moment .later {
    fill: var(--dim);
  }
  .moment .fault {
    fill: var(--red);
    font-weight: 650;
  }
  @container (width < 520px) or (height < 520px) or ((width < 900px) and (orientation: portrait)) {
    svg {
      height: 45px;
    }
    .moment text {
      display: none;
    }
    /* Unlike a figure, the page has room for five names and for every third label. */
    :host([labelled]) {
      padding-bottom: 12px;
    }
    :host([labelled]) svg {
      height: calc(min(var(--lanes), 5) * 12px);
    }
    :host([labelled]) .moment .spaced {
      display: initial;
    }
  }
`;

export class Overview extends Scrubber {
  static styles = [base, scrubberStyles, markStyles, styles];

  /** @type {((window: TimelineWindow) => TimelineWindow) | null} reduces a long history to what needs drawing */
  thin = null;

  /**
   * @param {Player} player
   * @param {TimelineWindow} window
   * @returns {Geometry}
   */
  geometryOf(player, window) {
    const { width, height } = this.box;
    const { scale, visited, frame, info, playhead } = player;
    const count = frame?.nodes.length ?? 1;

    const end = visited[scale];
    const moments = momentsOf({ window, frame, info, playhead });
    const row = height / count;

    // A real cluster's servers have their own names, which need more room.
    const labels = info?.labels ?? [];
    const names = Array.from({ length: count }, (_, lane) => labels[lane] ?? `n${lane + 1}`);
    const left = Math.max(LEFT, ...labels.map((label) => Math.ceil(textWidth(label, FONT)) + NAME_GAP));

    return {
      end,
      count,
      row,
      moments,
      bottom: height,
      left,
      right: width,
      names,
      bar: Math.min(BAR.pixels, row * BAR.share),
      x: (at) => left + Math.round(positionOf(moments, at, PACE[scale], end) * (width - left) * 2) / 2,
      at: (share) => timeAt(moments, share, PACE[scale], end),
      y: (lane) => (lane + 0.5) * row,
    };
  }

  render() {
    const { player } = this;
    if (!player?.frame || !player.window) return nothing;

    const window = this.thin?.(player.window) ?? player.window;
    const geometry = this.geometryOf(player, window);
    const { count, left, right, at } = geometry;
    // Clock times add a second row of labels, which uses the space that taller lanes would need.
    const height = count >= LARGE_CLUSTER && !player.run.recording ? HEIGHT.large : HEIGHT.small;

    const picture = html`
      <svg .style=${`--lanes:${count};--height:${height}px`} aria-hidden="true"
        translate="no">${right > 0 ? renderRun(geometry, player, window) : nothing}</svg>`;
    return this.renderSlider(player, picture, (share) => at((share * right - left) / (right - left)));
  }
}

/**
 * @param {Geometry} geometry
 * @param {Player} player
 * @param {TimelineWindow} window
 */
function renderRun(geometry, { playhead, run: { recording } }, window) {
  return [
    renderMoments(geometry, playhead, recording?.timeInLane),
    renderLanes(geometry),
    renderRoles(geometry, window),
    renderPlayhead(geometry, playhead),
  ];
}

/**
 * Renders a line and a label for each moment.
 * @param {Geometry} geometry
 * @param {number} playhead
 * @param {(lane: number, at: number) => string} [clock] gives the time that a real server logged for a moment
 */
function renderMoments({ moments, bottom, left, right }, playhead, clock) {
  return moments.map(({ at, lane = 0, text, isFailure }, n) => {
    const x = left + fractionOfMoment(n) * (right - left);
    const className = at > playhead ? "later" : isFailure ? "fault" : "";
    // A narrow timeline only shows the last label, and the one three steps before it if that doesn't run into it.
    const hasRoom =
      textWidth(text, FONT) + NAME_GAP <= (fractionOfMoment(3) - fractionOfMoment(0)) * (right - left);
    const isSpaced = n === moments.length - 1 || (n === moments.length - 4 && hasRoom);

    return svg`
      <g class="moment">
        <line x1=${x} x2=${x} y1="-4" y2=${bottom}></line>
        <text class="${className} ${isSpaced ? "spaced" : ""}" x=${x} y=${bottom} dy="1.3em">${text}</text>
        ${clock ? svg`<text class="later" x=${x} y=${bottom} dy="2.6em">${clock(lane, at)}</text>` : nothing}
      </g>`;
  });
}

/** @param {Geometry} geometry */
function renderLanes({ end, count, row, right, names, x, y }) {
  const namedEvery = Math.ceil(NAMED_ROW / row);
  return Array.from({ length: count }, (_, lane) => {
    const hasName = lane % namedEvery === 0;
    return svg`
      <text class="name" y=${y(lane)}>${hasName ? names[lane] : ""}</text>
      <line class="lane" x1=${x(end)} x2=${right} y1=${y(lane)} y2=${y(lane)}></line>
      <line class="played" x1=${x(0)} x2=${x(end)} y1=${y(lane)} y2=${y(lane)}></line>`;
  });
}

/**
 * Renders the periods in which each server was leading or down.
 * @param {Geometry} geometry
 * @param {TimelineWindow} window
 */
function renderRoles({ end, count, bar: thickness, x, y }, window) {
  const segments = lanesOf(window, end).filter(({ lane }) => lane < count);
  const newest = segments.reduce((most, one) => (one.leads ? Math.max(most, rankOf(one)) : most), 0);

  return segments.map(({ lane, from, to, term, owner, leads, isDown }) => {
    const left = x(from);
    const right = x(Math.min(to, end));
    const middle = y(lane);
    /** @param {string} className */
    const across = (className) =>
      svg`<line class=${className} x1=${left} x2=${right} y1=${middle} y2=${middle}></line>`;
    if (isDown) return [across("gap"), across("down")];
    if (!leads) return nothing;

    return renderLeadership({ left, right, middle, thickness, isNewest: rankOf({ term, owner }) === newest });
  });
}

/**
 * @param {Geometry} geometry
 * @param {number} playhead
 */
function renderPlayhead({ bottom, x }, playhead) {
  return svg`
    <g class="playhead" transform="translate(${x(playhead)})">
      <line y1=${-PLAYHEAD_RISE} y2=${bottom + 3} stroke-width="2"></line>
      <circle cy=${-PLAYHEAD_RISE} r="4.5" stroke="none"></circle>
    </g>`;
}

define("playground-overview", Overview);
