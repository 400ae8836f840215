// <playground-track> shows the whole run in one strip, followed by the clock: who led when, the commits, the user's
// actions and the partitions. Dragging across it moves through time.

import { define, nothing, svg } from "../../ui/element.js";
import { formatPosition, formatSeconds } from "../../ui/format.js";
import { withNames } from "../../ui/names.js";
import { renderCommits } from "./marks.js";
import { renderLeader, renderTicks, Strip } from "./strip.js";
import {
  commitsOf,
  coordinateOf,
  evenAxis,
  LEADER_ROWS,
  leadershipsOf,
  partitionsOf,
  steppedAxis,
} from "./track-model.js";
import { termText } from "./window.js";

/** @import { Info, TimelineWindow } from "../../engine/types" */
/** @import { Player } from "../player/player.js" */
/** @import { Scale } from "../player/open-run.js" */
/** @import { Geometry } from "./strip.js" */
/** @import { Flag } from "./track-model.js" */

/** The width beyond which an action's label is shortened, to leave room for the next ones. In pixels. */
const MAX_PIN_LABEL = 105;

export class Track extends Strip {
  static properties = {
    flags: { attribute: false },
    stops: { attribute: false },
  };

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
    const stops = this.stops?.map((stop) => coordinateOf(stop, scale)) ?? [];
    const fits = stops.some((stop) => stop > 0 && stop >= visited[scale]);
    return fits ? steppedAxis(stops) : evenAxis(scale, visited[scale]);
  }

  render() {
    const { player } = this;
    if (!player?.frame || !player.window || !player.info) return nothing;

    const { window, info, playhead, scale, visited } = player;
    /** @param {Geometry} geometry */
    const history = (geometry) => svg`
      ${renderPartitions(geometry, window, scale)}
      <line class="axis" x2=${geometry.width} y1=${geometry.y(0)} y2=${geometry.y(0)}></line>
      ${renderLeaders(geometry, window, info)} ${renderTicks(geometry, this.ticksOf(player, geometry))}`;

    return this.renderStrip(player, {
      axis: this.axisOf(player),
      end: visited[scale],
      rows: LEADER_ROWS,
      clock: scale === "time" ? formatSeconds(playhead) : formatPosition(scale, playhead),
      history,
      inputs: [this.flags, this.stops],
    });
  }

  /**
   * Returns a tick for each flag, stop and action, in order of priority.
   * @param {Player} player
   * @param {Geometry} geometry
   */
  ticksOf({ window, info, scale }, { x }) {
    const { flags = [], stops = [] } = this;
    /** @type {(flag: Flag, className: string) => { x: number, label: string, className: string }} */
    const tickOf = (flag, className) => ({
      x: x(coordinateOf(flag, scale)),
      label: withNames(flag.label, info),
      className,
    });
    const named = [
      // The failure itself is the last flag, and matters most.
      ...flags.toReversed().map((flag) => tickOf(flag, "flag named fault")),
      ...stops.map((stop) => tickOf(stop, "stop named")),
    ];

    // Of several actions on the same pixel, only the first is drawn.
    const pins = new Map();
    for (const action of window?.actions.filter(({ refused }) => !refused) ?? []) {
      const label = named.length > 0 ? "" : action.info.label || action.text;
      const pin = tickOf({ ...action, label }, action.info.effect === "fault" ? "pin fault" : "pin");
      if (!pins.has(pin.x)) pins.set(pin.x, { ...pin, room: MAX_PIN_LABEL });
    }

    return [...named, ...pins.values()];
  }
}

/**
 * @param {Geometry} geometry
 * @param {TimelineWindow} window
 * @param {Scale} scale
 */
function renderPartitions({ end, height, x }, { actions }, scale) {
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
function renderLeaders(geometry, window, info) {
  const { end, row: pitch, x, y } = geometry;
  const leaderships = leadershipsOf(window, end);
  const commits = commitsOf(window, x).map((commit) => {
    const leadership = leaderships.findLast(({ lane, from }) => lane === commit.lane && x(from) <= commit.x);
    return { x: commit.x, y: y(leadership?.row ?? 0) };
  });

  const bars = leaderships.map((leadership) => {
    const { lane, term, owner, row } = leadership;
    const server = withNames(`n${lane + 1}`, info);
    const name = `${server} ${info.protocol.leads} ${info.protocol.term} ${termText(term, owner)}`;
    const diamonds = commits.filter((commit) => commit.y === y(row)).map((commit) => commit.x);
    return renderLeader(geometry, leadership, [name, server], diamonds);
  });

  return [bars, renderCommits(commits, Math.min(5.5, pitch / 2 + 1))];
}

define("playground-track", Track);
