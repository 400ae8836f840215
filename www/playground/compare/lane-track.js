// <playground-lane-track> shows several runs on one time axis, followed by the clock. Each has a bar that
// shows who was leader and how long there was no leader, so the outages are easy to compare. Dragging moves
// through time.

import { css, define, html, nothing, svg } from "../../ui/element.js";
import { formatPosition, formatTime } from "../../ui/format.js";
import { withNames } from "../../ui/names.js";
import { textWidth } from "../../views/draw/labels.js";
import { sideOf } from "../../views/log-grid/survey.js";
import { FONT, LABELS, renderLeader, renderTicks, Strip } from "../../views/timeline/strip.js";
import { leadershipsOf } from "../../views/timeline/track-model.js";
import { groupedFaults, isToCome } from "./times.js";

/** @import { Comparison, Info } from "../../engine/types" */
/** @import { Geometry } from "../../views/timeline/strip.js" */

/** The space that an outage's label needs around it, in pixels. */
const PADDING = 10;

const styles = css`
  .names {
    max-width: 24%;
    padding: ${LABELS}px 0 1px;
    color: var(--dim);
    line-height: 15px;
    white-space: nowrap;
  }
  .names li {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  .outage text {
    text-anchor: middle;
  }
  .tick:not(.fault) line {
    stroke-dasharray: 1.5;
  }
  .clock {
    width: 4.8em;
  }
`;

export class LaneTrack extends Strip {
  static styles = [...Strip.styles, styles];

  render() {
    const { player } = this;
    if (!player?.info?.comparison) return nothing;

    const { info, frame, visited, playhead, scale } = player;
    const { comparison } = player.info;
    const { sides, until } = comparison;
    const strip = this.renderStrip(player, {
      axis: { fractionOf: (at) => at / until, coordinateAt: (share) => share * until },
      // A story mustn't reveal the answer to its next question.
      end: info.story.length > 0 && !frame?.scriptDone ? visited[scale] : until,
      rows: sides.length,
      clock: formatPosition(scale, scale === "time" ? Math.round(playhead / 1000) * 1000 : playhead),
      history: (geometry) => [
        sides.map((_, side) => renderSide(geometry, info, comparison, side)),
        renderFaults(geometry, info, comparison, frame),
      ],
    });

    const names = sides.map(({ name }) => html`<li title=${name}>${name}</li>`);
    return html`<ul class="names" aria-hidden="true">${names}</ul>${strip}`;
  }
}

/**
 * Renders one run's leaders, and the outages between them.
 * @param {Geometry} geometry
 * @param {Info} info
 * @param {Comparison} comparison
 * @param {number} row
 */
function renderSide(geometry, info, { sides, until }, row) {
  const { end, width, row: pitch, x, y } = geometry;
  const leaderships = leadershipsOf((info.windows ?? [])[row], 0).filter(({ from }) => from < end);
  const leaders = leaderships.map(({ lane, from, to }, n) => {
    const isNewest = n === leaderships.length - 1;
    return renderLeader(geometry, { from, to, row, isNewest }, [withNames(`n${lane + 1}`, info)]);
  });

  const begun = sides[row].gaps.filter(({ lost }) => lost < end);
  const outages = begun.map(({ lost, again, fault }) => {
    const length = again ? formatTime(Math.round((again - lost) / 1000) * 1000) : "no new leader";
    const label = (again ?? until) > end ? "" : length;
    const [left, right] = [x(lost), x(Math.min(again ?? until, end))];
    const hasRoom = right - left >= textWidth(label, FONT) + PADDING;
    return svg`
      <g class="outage fault">
        <title>${label && fault ? `${label} after the ${fault}` : label}</title>
        <rect class="partition" x=${left} y=${y(row) - pitch / 2} width=${right - left} height=${pitch - 1}></rect>
        <text x=${(left + right) / 2} y=${y(row)}>${hasRoom ? label : ""}</text>
      </g>`;
  });

  return svg`<line class="axis" x2=${width} y1=${y(row)} y2=${y(row)}></line>${leaders}${outages}`;
}

/**
 * Renders the faults that all the runs share, and labels the failures.
 * @param {Geometry} geometry
 * @param {Info} info
 * @param {Comparison} comparison
 * @param {import("../../engine/types").Frame | null} frame
 */
function renderFaults(geometry, info, { faults }, frame) {
  const { end, height, x } = geometry;
  const isHeldBack = end === frame?.at && isToCome(end, sideOf(frame, 0));
  const ticks = groupedFaults(faults.filter(({ at }) => at < end || (at === end && !isHeldBack))).map(
    ({ at, isFailure, text }) =>
      isFailure
        ? { x: x(at), label: withNames(text, info), className: "fault" }
        : { x: x(at), label: "", className: "" },
  );
  return renderTicks(geometry, ticks, height);
}

define("playground-lane-track", LaneTrack);
