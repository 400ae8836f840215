// <playground-lane-track> shows several runs on one time axis, followed by the clock. Each has a bar that
// shows who was leader and how long there was no leader, so the outages are easy to compare. Dragging moves
// through time.

import { BoxWatcher } from "../../ui/box-watcher.js";
import { css, define, html, nothing } from "../../ui/element.js";
import { formatPosition, formatTime } from "../../ui/format.js";
import { withNames } from "../../ui/names.js";
import { base } from "../../ui/styles.js";
import { textWidth } from "../../views/draw/labels.js";
import { Scrubber, scrubberStyles } from "../../views/timeline/scrubber.js";
import { leadershipsOf } from "../../views/timeline/track-model.js";
import { groupedFaults } from "./times.js";

/** @import { Comparison, Info } from "../../engine/types" */
/** @import { Player } from "../../views/player/player.js" */

/** The largest font size of a label, and the space that it needs around it. In pixels. */
const FONT = 14;
const PADDING = 10;

const styles = css`
  :host {
    --lane: 15px;
    display: flex;
    align-items: center;
    gap: 10px;
    line-height: calc(var(--lane) - 1px);
    white-space: nowrap;
  }
  .names,
  [role="slider"] {
    padding-top: var(--lane);
  }
  .names {
    max-width: 24%;
    color: var(--dim);
  }
  .names li {
    height: var(--lane);
    overflow: hidden;
    text-overflow: ellipsis;
  }
  [role="slider"] {
    flex: 1;
    position: relative;
    min-width: 0;
    forced-color-adjust: none;
    background: var(--ground);
  }
  .bar {
    position: relative;
    height: var(--lane);
  }
  .bar::before {
    content: "";
    position: absolute;
    inset: calc(50% - 1px) 0 auto;
    border-top: 1.5px solid var(--line);
  }
  .bar span {
    position: absolute;
    top: 0;
    height: calc(100% - 1px);
    border-radius: 4px;
    background: var(--past);
    color: var(--on-now);
    text-indent: 6px;
  }
  .bar .now {
    background: var(--now);
  }
  .bar .gap {
    border-radius: 0;
    background: var(--red-pale);
    color: var(--red);
    text-align: center;
    text-indent: 0;
  }
  i {
    position: absolute;
    inset: var(--lane) auto 0;
    border-left: 1.5px dotted var(--edge);
    font-style: normal;
  }
  i.failure {
    border-left: 1.5px solid var(--red);
  }
  .fault {
    position: absolute;
    top: 0;
    color: var(--red);
  }
  i.here {
    top: calc(var(--lane) - 3px);
    border-left: 2.5px solid var(--ink);
  }
  .clock {
    min-width: 4.8em;
    text-align: right;
  }
`;

export class LaneTrack extends Scrubber {
  static styles = [base, scrubberStyles, styles];

  axis = new BoxWatcher(() => this.requestUpdate());

  /** The latest time that may be shown, so that a story doesn't reveal the answer to its next question. */
  get seen() {
    const { info, frame, visited, scale } = /** @type {Player} */ (this.player);
    return info?.story.length && !frame?.scriptDone ? visited[scale] : (info?.comparison?.until ?? 0);
  }

  render() {
    const { player } = this;
    if (!player?.info?.comparison) return nothing;

    const { info, cursor: at, scale } = player;
    const { comparison } = player.info;
    const { sides, until } = comparison;
    const positionLabel = formatPosition(scale, scale === "time" ? Math.round(at / 1000) * 1000 : at);
    const lanes = html`
      ${sides.map((_, n) => this.renderBar(info, comparison, n))}
      ${this.renderFaults(comparison)}
      <i class="here" .style=${`left:${(100 * at) / until}%`}></i>`;

    return html`
      <ul class="names" aria-hidden="true">${sides.map(({ name }) => html`<li title=${name}>${name}</li>`)}</ul>
      ${this.renderSlider(player, lanes, (share) => share * until, { end: this.seen, target: this.axis.target })}
      <span class="clock">${positionLabel}</span>`;
  }

  /**
   * @param {Info} info
   * @param {Comparison} comparison
   * @param {number} side
   */
  renderBar({ windows = [] }, { sides, until }, side) {
    const { seen } = this;
    /**
     * @param {string} look
     * @param {number} from
     * @param {number} to
     * @param {string} label
     */
    const piece = (look, from, to, label) => {
      const share = (to - from) / until;
      const hasRoom = share * this.axis.width >= textWidth(label, FONT) + PADDING;
      const style = `left:${(100 * from) / until}%;width:${100 * share}%`;
      return html`<span class=${look} title=${label || nothing}
        .style=${style}>${hasRoom ? label : nothing}</span>`;
    };

    const leaderships = leadershipsOf(windows[side], 0).filter(({ from }) => from < seen);
    const newest = Math.max(...leaderships.map(({ from }) => from));
    const gaps = sides[side].gaps
      .filter(({ lost }) => lost < seen)
      .map(({ lost, again }) => {
        const end = again ?? until;
        const length = again ? formatTime(Math.round((end - lost) / 1000) * 1000) : "no new leader";
        return piece("gap", lost, Math.min(end, seen), end > seen ? "" : length);
      });

    const leaderAt = (/** @type {number} */ lane) => withNames(`n${lane + 1}`, this.player?.info);
    return html`<div class="bar">
      ${leaderships.map(({ lane, from, to }) => piece(from === newest ? "now" : "", from, Math.min(to, seen), leaderAt(lane)))}
      ${gaps}
    </div>`;
  }

  /**
   * Renders the faults that all runs share, and labels the failures where there is room.
   * @param {Comparison} comparison
   */
  renderFaults({ faults, until }) {
    const { seen } = this;
    const { width } = this.axis;
    let labelsEnd = 0;

    return groupedFaults(faults.filter(({ at }) => at <= seen)).map(({ at, isFailure, text }) => {
      const line = html`<i class=${isFailure ? "failure" : ""} .style=${`left:${(100 * at) / until}%`}></i>`;
      const needed = textWidth(text, FONT);
      const left = Math.min((width * at) / until, width - needed);
      if (!isFailure || left < labelsEnd) return line;

      labelsEnd = left + needed + PADDING;
      return html`${line}<span class="fault" .style=${`left:${left}px`}>${text}</span>`;
    });
  }
}

define("playground-lane-track", LaneTrack);
