// The timeline by server, which shows the whole run to scale: who led when, the commits, a pin for every action,
// and the partitions. Dragging across it moves through time.
//
// With the `compact` attribute, it only shows leaders and crashes, and labels the latest moments instead of an axis.

import { css, define, html, nothing, svg } from "../../ui/element.js";
import { formatPosition, formatSeconds } from "../../ui/format.js";
import { withNames } from "../../ui/names.js";
import { base } from "../../ui/styles.js";
import { textWidth } from "../draw/labels.js";
import { stepOf } from "./axis.js";
import { markStyles, renderCommits, renderLeadership, whenChanged } from "./marks.js";
import { momentsOf, PACE, placeOfMoment, positionOf, timeAt } from "./moments.js";
import { commitsOf, extentOf, mergeLabels, partitionsOf, pinOf, placeOf } from "./overview-model.js";
import { Scrubber, scrubberStyles } from "./scrubber.js";
import { lanesOf, rankOf, SEEKING, termText } from "./window.js";

/** @import { Info, TimelineWindow } from "../../engine/types" */
/** @import { Player, Scale } from "../player/player.js" */
/** @import { Milestone } from "./moments.js" */

/**
 * The timeline's geometry. `x` converts a time or event number to pixels, and `y` gives the middle of a lane.
 * @typedef {object} Geometry
 * @property {Scale} scale
 * @property {number} end how far the run has been played
 * @property {number} extent
 * @property {number} count the number of lanes
 * @property {number} row the height of a lane
 * @property {number} top
 * @property {number} bottom
 * @property {number} left where the lanes begin, after their names
 * @property {number} right
 * @property {string[]} names each lane's server
 * @property {number} bar the thickness of a leader's bar
 * @property {Milestone[]} moments the moments on a compact timeline
 * @property {(at: number) => number} x
 * @property {(share: number) => number} at the time or event number at a fraction of the lanes' width
 * @property {(lane: number) => number} y
 */

/**
 * @typedef {object} Marks
 * @property {{ x: number }[]} commits
 * @property {(ReturnType<typeof pinOf> & { x: number })[]} pins
 */

/** The minimum room for the servers' names, and the room for the pins' labels and the axis, in pixels. */
const LEFT = 26;
const TOP = 24;
const AXIS = 22;
/** The height that a lane needs for its name, and its maximum height, in pixels. */
const NAMED_ROW = 12;
const MAX_ROW = 48;
/** The maximum thickness of a leader's bar, in pixels. */
const BAR = { full: 15, compact: 9 };
/** The share of a compact lane that a leader's bar may fill. */
const COMPACT_BAR_SHARE = 0.6;
/** How far the playhead extends above the lanes, in pixels. */
const PLAYHEAD_RISE = { full: 4, compact: 8 };
/** The height of a compact timeline's lanes: normally, and for a large cluster. In pixels. */
const COMPACT_HEIGHT = { small: 60, large: 75 };
const LARGE_CLUSTER = 5;
const FONT = 14;
/** The room after a server's name, in pixels. It also allows for the name's bold type. */
const NAME_GAP = 12;

const styles = css`
  :host(:not([compact])) [role="slider"] {
    height: 100%;
  }
  text {
    fill: var(--ink);
    font-weight: 650;
    text-anchor: middle;
    font-variant-numeric: tabular-nums;
  }
  .name {
    text-anchor: start;
    dominant-baseline: central;
  }
  .tick {
    fill: var(--dim);
    font-weight: 400;
  }
  .lane {
    stroke: var(--line);
    stroke-width: 1.5;
  }
  .played {
    stroke: var(--edge);
    stroke-width: 1.5;
  }
  .seeks {
    stroke: var(--past);
    stroke-dasharray: 2 2;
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
  .partition {
    fill: var(--red);
    opacity: 0.07;
  }
  .partition.minority {
    opacity: 0.13;
  }
  .divide {
    stroke: var(--red);
    stroke-width: 1.3;
    stroke-dasharray: 3 4;
  }
  .pin {
    stroke: var(--ink);
    stroke-width: 1.2;
  }
  .pin circle {
    fill: var(--ink);
    stroke: var(--ground);
  }
  .pin.fault {
    stroke: var(--red);
  }
  .fault circle,
  text.fault {
    fill: var(--red);
  }

  :host([compact]) {
    position: relative;
  } /* the playhead overlaps the stage */
  :host([compact]) svg {
    height: var(--height);
  }
  .moment line {
    stroke: var(--line);
    stroke-width: 1.5;
  }
  .moment text {
    font-weight: 400;
    text-anchor: start;
  }
  .moment .later {
    fill: var(--dim);
  }
  .moment text.fault {
    font-weight: 650;
  }
  @container (width < 520px) or (height < 520px) or ((width < 900px) and (orientation: portrait)) {
    :host([compact]) svg {
      height: 45px;
    }
    .moment text {
      display: none;
    }
    /* Unlike a figure, the page has room for five names and for every third label. */
    :host([labelled]) {
      padding-bottom: 12px;
    }
    :host([compact][labelled]) svg {
      height: calc(min(var(--lanes), 5) * 12px);
    }
    :host([labelled]) .moment .spaced {
      display: initial;
    }
  }
`;

export class Overview extends Scrubber {
  static properties = { compact: { type: Boolean } };
  static styles = [base, scrubberStyles, markStyles, styles];

  constructor() {
    super();
    this.compact = false;
  }

  /**
   * @param {Player} player
   * @returns {Geometry}
   */
  geometryOf(player) {
    const { compact } = this;
    const { width, height } = this.box;
    const { scale, visited, frame } = player;
    const count = frame?.nodes.length ?? 1;

    const end = visited[scale];
    const extent = extentOf(scale, end);
    const moments = compact ? momentsOf(player) : [];
    /** @param {number} at */
    const shareOf = (at) => (compact ? positionOf(moments, at, PACE[scale], end) : at / extent);

    const row = compact ? height / count : Math.max(1, Math.min(MAX_ROW, (height - TOP - AXIS) / count));
    // Lanes that don't need the whole height are centred.
    const top = compact ? 0 : TOP + Math.max(0, height - TOP - AXIS - count * row) / 2;

    // A real cluster's servers have their own names, which need more room.
    const labels = player.info?.labels ?? [];
    const names = Array.from({ length: count }, (_, lane) => labels[lane] ?? `n${lane + 1}`);
    const left = Math.max(LEFT, ...labels.map((label) => Math.ceil(textWidth(label, FONT)) + NAME_GAP));

    return {
      scale,
      end,
      extent,
      count,
      row,
      top,
      moments,
      bottom: top + count * row,
      left,
      right: width,
      names,
      bar: compact ? Math.min(BAR.compact, row * COMPACT_BAR_SHARE) : Math.min(BAR.full, row - 1),
      x: (at) => left + Math.round(shareOf(at) * (width - left) * 2) / 2,
      at: (share) => (compact ? timeAt(moments, share, PACE[scale], end) : share * extent),
      y: (lane) => top + (lane + 0.5) * row,
    };
  }

  render() {
    const { player, compact } = this;
    if (!player?.frame || !player.window || !player.info) return nothing;

    const geometry = this.geometryOf(player);
    const { count, left, right, at } = geometry;
    // Clock times add a second row of labels, which uses the space that taller lanes would need.
    const height = count >= LARGE_CLUSTER && !player.recording ? COMPACT_HEIGHT.large : COMPACT_HEIGHT.small;
    const render = compact ? renderCompact : renderFull;

    const picture = html`
      <svg .style=${`--lanes:${count};--height:${height}px`} aria-hidden="true"
        translate="no">${right > 0 ? render(geometry, player, player.window, player.info) : nothing}</svg>`;
    return this.renderSlider(player, picture, (share) => at((share * right - left) / (right - left)));
  }
}

/** @typedef {(geometry: Geometry, player: Player, window: TimelineWindow, info: Info) => unknown} Variant */

/** @type {Variant} */
const renderFull = (geometry, player, window, info) => {
  const { x, end, extent, right, bottom } = geometry;
  return [
    whenChanged(player, x(end), [extent, right, bottom], () => renderHistory(geometry, window, info)),
    renderAxis(geometry, player.cursor),
    renderPlayhead(geometry, player.cursor, PLAYHEAD_RISE.full),
  ];
};

/** @type {Variant} */
const renderCompact = (geometry, { cursor, recording }, window, info) => [
  renderMoments(geometry, cursor, recording?.formatTime),
  renderLanes(geometry),
  renderRoles(geometry, window, info, null),
  renderPlayhead(geometry, cursor, PLAYHEAD_RISE.compact),
];

/**
 * Renders a line and a label for each moment of a compact timeline.
 * @param {Geometry} geometry
 * @param {number} cursor
 * @param {(at: number) => string} [clock] formats a wall-clock time, for a run that can be compared with other records
 */
function renderMoments({ moments, bottom, left, right }, cursor, clock) {
  return moments.map(({ at, text, isFailure }, n) => {
    const x = left + placeOfMoment(n) * (right - left);
    const className = at > cursor ? "later" : isFailure ? "fault" : "";
    // A narrow timeline only shows the last label, and the one three steps before it if that doesn't run into it.
    const hasRoom =
      textWidth(text, FONT) + NAME_GAP <= (placeOfMoment(3) - placeOfMoment(0)) * (right - left);
    const isSpaced = n === moments.length - 1 || (n === moments.length - 4 && hasRoom);

    return svg`
      <g class="moment">
        <line x1=${x} x2=${x} y1="-4" y2=${bottom}></line>
        <text class="${className} ${isSpaced ? "spaced" : ""}" x=${x} y=${bottom} dy="1.3em">${text}</text>
        ${clock ? svg`<text class="later" x=${x} y=${bottom} dy="2.6em">${clock(at)}</text>` : nothing}
      </g>`;
  });
}

/**
 * Renders everything but the playhead and the axis.
 * @param {Geometry} geometry
 * @param {TimelineWindow} window
 * @param {Info} info
 */
function renderHistory(geometry, window, info) {
  const commits = commitsOf(window, geometry.x).map(({ x, lane }) => ({ x, y: geometry.y(lane) }));
  const pins = pinsOf(geometry, window);
  return [
    renderPartitions(geometry, window),
    renderLanes(geometry),
    renderRoles(geometry, window, info, { commits, pins }),
    renderCommits(commits, Math.min(6, geometry.row / 2)),
    renderPins(geometry, pins),
  ];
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
 * Renders the periods in which each server was leading, trying to lead, or down.
 * @param {Geometry} geometry
 * @param {TimelineWindow} window
 * @param {Info} info
 * @param {Marks | null} marks null on a compact timeline, which has no labels and doesn't show elections
 */
function renderRoles({ end, count, bar: height, x, y }, window, { protocol }, marks) {
  const segments = lanesOf(window, end).filter(({ lane }) => lane < count);
  const newest = segments.reduce((most, one) => (one.leads ? Math.max(most, rankOf(one)) : most), 0);

  return segments.map(({ lane, from, to, term, owner, role, leads, isDown }) => {
    const left = x(from);
    const right = x(Math.min(to, end));
    const middle = y(lane);
    /** @param {string} className */
    const across = (className, thickness = 0) => svg`
      <line class=${className} stroke-width=${thickness || nothing}
        x1=${left} x2=${right} y1=${middle} y2=${middle}></line>`;
    if (isDown) return [across("gap"), across("down")];
    if (!leads) return marks && role === SEEKING ? across("seeks", height * 0.6) : nothing;

    const { commits = [], pins = [] } = marks ?? {};
    const obstacles = [...commits, ...pins.filter((pin) => pin.lane === lane || pin.lane < 0)];
    const places = obstacles.map((mark) => mark.x).sort((a, b) => a - b);
    return renderLeadership(
      { left, right, middle, thickness: height, isNewest: rankOf({ term, owner }) === newest },
      { names: [`${protocol.term} ${termText(term, owner)}`], font: FONT, marks: places },
    );
  });
}

/**
 * Shades the lanes during each partition, more strongly on the smaller sides, with a line between neighbouring
 * lanes that were separated.
 * @param {Geometry} geometry
 * @param {TimelineWindow} window
 */
function renderPartitions({ scale, end, count, row, x, y }, { actions }) {
  return partitionsOf(actions, scale).map(({ from, to, groups }) => {
    const left = x(from);
    const right = x(to ?? end);
    const sideOf = (/** @type {number} */ lane) => groups.find((group) => group.includes(`n${lane + 1}`));
    return Array.from({ length: count }, (_, lane) => {
      const top = y(lane) - row / 2;
      const isMinority = 2 * (sideOf(lane)?.length ?? 0) <= count;
      const isDivided = lane > 0 && sideOf(lane) !== sideOf(lane - 1);
      const divider = svg`<line class="divide" x1=${left} x2=${right} y1=${top} y2=${top}></line>`;

      return svg`
        <rect class="partition ${isMinority ? "minority" : ""}"
          x=${left} y=${top} width=${Math.max(0, right - left)} height=${row}></rect>
        ${isDivided ? divider : nothing}`;
    });
  });
}

/**
 * @param {Geometry} geometry
 * @param {TimelineWindow} window
 */
function pinsOf({ scale, x, names }, { actions }) {
  const performed = actions.filter(({ refused }) => !refused);
  return performed.map((action) => {
    const pin = pinOf(action);
    return { ...pin, label: withNames(pin.label, { labels: names }), x: x(placeOf(action, scale)) };
  });
}

/**
 * @param {Geometry} geometry
 * @param {Marks["pins"]} pins
 */
function renderPins({ count, top, bottom, y }, pins) {
  const distinct = new Map(pins.map((pin) => [`${Math.round(pin.x / 2)} ${pin.lane}`, pin]));
  const labels = mergeLabels(pins, (text) => textWidth(text, FONT));

  return [
    Array.from(distinct.values(), ({ x, lane, isFault, spansLanes }) => {
      const hasLane = lane >= 0 && lane < count;
      return svg`
        <g class="pin ${isFault ? "fault" : ""}">
          <line x1=${x} x2=${x} y1=${top - 7} y2=${hasLane ? y(lane) : spansLanes ? bottom : top - 1}></line>
          ${hasLane ? svg`<circle cx=${x} cy=${y(lane)} r="3.5"></circle>` : nothing}
        </g>`;
    }),
    labels.map(
      ({ x, label, isFault }) =>
        svg`<text class=${isFault ? "fault" : ""} x=${x} y=${top - 11}>${label}</text>`,
    ),
  ];
}

/**
 * Renders the axis, leaving out the ticks that the playhead's label would cover.
 * @param {Geometry} geometry
 * @param {number} cursor
 */
function renderAxis({ scale, extent, bottom, x }, cursor) {
  const now = scale === "time" ? formatSeconds(cursor) : formatPosition(scale, cursor);
  const half = textWidth(now, FONT) / 2;
  const here = Math.max(half, Math.min(x(cursor), x(extent) - half));

  const step = stepOf(scale, (extent * 100) / (x(extent) - x(0)));
  const ticks = Array.from({ length: Math.floor((extent * 0.97) / step) + 1 }, (_, n) => n * step);
  const labelOf = (/** @type {number} */ at) => (scale === "time" && at > 0 ? `${at / 1e6} s` : String(at));
  const tickLabels = ticks.map((at) => {
    const isCovered = Math.abs(x(at) - here) <= half + 22;
    return svg`<text class="tick" x=${x(at)} y=${bottom + 17}>${isCovered ? "" : labelOf(at)}</text>`;
  });

  return svg`
    ${tickLabels}
    <text class="clock" x=${here} y=${bottom + 17}>${now}</text>`;
}

/**
 * @param {Geometry} geometry
 * @param {number} cursor
 * @param {number} rise how far it extends above the lanes
 */
function renderPlayhead({ top, bottom, x }, cursor, rise) {
  return svg`
    <g class="playhead" transform="translate(${x(cursor)})">
      <line y1=${top - rise} y2=${bottom + 3} stroke-width="2"></line>
      <circle cy=${top - rise} r="4.5" stroke="none"></circle>
    </g>`;
}

define("playground-overview", Overview);
