// Shows several runs on one time axis. Each lane has the cluster and a bar that shows who was leader and how
// long there was no leader, so the outages are easy to compare.

import "../stage/stage.js";
import { answerNamed, openAnswers } from "../player/story/picture-answers.js";
import { serversOf } from "../stage/pictures.js";
import { drag } from "../ui/drag.js";
import { BaseElement, css, define, html, nothing } from "../ui/element.js";
import { formatPosition, formatTime } from "../ui/format.js";
import { prefersReducedMotion } from "../ui/media-queries.js";
import { base, controls } from "../ui/styles.js";
import { groupedFaults, reignsOf } from "./times.js";

/** @import { Comparison, Info } from "../engine/types" */
/** @import { Player } from "../player/player.js" */
/** @import { Stage } from "../stage/stage.js" */

/** The fraction of the width that a bar needs before it gets a label. */
const MIN_LABEL_FRACTION = 0.125;
/** The space that a fault's label needs above the bars, in pixels. */
const LABEL_WIDTH = 90;

export class Lanes extends BaseElement {
  static properties = {
    player: { attribute: false },
    stamp: { attribute: false },
    headings: { attribute: false },
  };

  static styles = [
    base,
    controls,
    css`
      :host {
        display: grid;
        grid-template-columns: max(31%, min(340px, 44%)) minmax(0, 1fr);
        grid-auto-rows: minmax(0, 1fr);
        column-gap: 16px;
        min-width: 0;
        min-height: 0;
        padding-top: 30px;
      }
      .side {
        grid-column: 1 / -1;
        display: grid;
        grid-template-columns: subgrid;
        min-height: 0;
      }
      .side + .side {
        border-top: 1px solid var(--line);
      }
      .side.answer {
        cursor: pointer;
        border-radius: 12px;
        outline: 2px dashed var(--ink);
        outline-offset: -4px;
      }
      .side.answer:hover,
      .side.answer:hover h2 {
        background: var(--press);
      }
      .ring {
        display: grid;
        min-height: 0;
      }
      playground-stage {
        min-height: 0;
      }
      .summary {
        align-self: center;
        min-width: 0;
      }
      /* The heading is above the playhead and the fault lines, so that they don't strike through it. */
      h2 {
        position: relative;
        z-index: 2;
        width: fit-content;
        max-width: 100%;
        background: var(--ground);
        font-size: var(--s3);
        font-weight: 650;
        letter-spacing: -0.01em;
        white-space: nowrap;
        overflow: hidden;
        text-overflow: ellipsis;
      }
      h2 :is(button, select) {
        font-size: var(--s1);
        font-weight: 400;
      }
      .bar {
        --high: 46px;
        position: relative;
        height: var(--high);
        margin-top: 8px;
      }
      .bar::before {
        content: "";
        position: absolute;
        inset: 50% 0 auto;
        border-top: 2px solid var(--line);
      }
      .bar span {
        position: absolute;
        top: 0;
        height: 100%;
        padding: 0 0 0 12px;
        border-radius: 8px;
        background: var(--past);
        color: var(--on-now);
        font-weight: 650;
        line-height: var(--high);
        overflow: hidden;
      } /* a word that doesn't fit wraps out of sight */
      .bar .now {
        background: var(--now);
      }
      .bar .gap {
        padding: 0;
        border: 2px dotted var(--red);
        line-height: calc(var(--high) - 4px);
        text-align: center;
        background: var(--red-ground);
        color: var(--red);
      }
      em {
        font-style: normal;
      }
      .time {
        grid-column: 2;
        grid-row: 1 / span var(--sides);
        z-index: 1;
        position: relative;
        cursor: ew-resize;
        touch-action: pan-y;
        border-radius: 4px;
      }
      .asked {
        pointer-events: none;
      }
      i {
        position: absolute;
        inset: 0 auto;
        border-left: 2px dotted var(--edge);
        font-style: normal;
        font-size: var(--s1);
        white-space: nowrap;
        pointer-events: none;
      }
      i b {
        position: absolute;
        bottom: 100%;
        left: 0;
        translate: -50%;
        font-weight: 400;
      }
      i.start b {
        translate: 0;
      }
      i.end b {
        translate: -100%;
      }
      i.failure {
        border-color: var(--red);
        color: var(--red);
      }
      .failure b {
        font-weight: 650;
      }
      .here {
        border-left: 2px solid var(--ink);
      }
      .here::before {
        content: "";
        position: absolute;
        top: -5px;
        left: -6px;
        width: 10px;
        height: 10px;
        border-radius: 50%;
        background: var(--ink);
      }
      .here b {
        bottom: calc(100% + 4px);
        padding: 0 4px;
        background: var(--ground);
      }
      @container (width < 520px) or (height < 520px) or ((width < 900px) and (orientation: portrait)) {
        :host {
          grid-template-columns: minmax(0, 1fr);
          padding: 30px 16px 0;
        }
        .ring,
        em {
          display: none;
        }
        .time {
          grid-column: 1;
        }
      }
      @container (height < 520px) {
        .bar {
          --high: 26px;
          margin-top: 2px;
        }
        h2 {
          font-size: var(--s1);
        }
        .bar span {
          font-size: var(--s1);
        }
      }
    `,
  ];

  constructor() {
    super();
    /** @type {Player | null} */
    this.player = null;
    this.stamp = 0;
    /**
     * Renders custom headings instead of the runs' names.
     * @type {((side: number) => unknown) | null}
     */
    this.headings = null;
  }

  /** The latest time that may be shown, so that a story doesn't reveal the answer to its next question. */
  get seen() {
    const { info, frame, visited, scale } = /** @type {Player} */ (this.player);
    return info?.story.length && !frame?.scriptDone ? visited[scale] : (info?.comparison?.until ?? 0);
  }

  /**
   * Returns the index of the answer that names a run, or −1 if there is none.
   * @param {string} name
   */
  answerOf(name) {
    const frame = this.player?.frame;
    return frame ? answerNamed(openAnswers(frame), name) : -1;
  }

  render() {
    const { info, cursor: at = 0, scale = "time" } = this.player ?? {};
    const { comparison } = info ?? {};
    if (!info || !comparison) return nothing;
    const { sides, until } = comparison;
    this.style.setProperty("--sides", String(sides.length));
    const positionLabel = formatPosition(scale, scale === "time" ? Math.round(at / 1000) * 1000 : at);
    return html`
      ${sides.map((_, n) => this.renderSide(info, comparison, n))}
      <div class="time ${sides.some(({ name }) => this.answerOf(name) >= 0) ? "asked" : ""}"
        role="slider" tabindex="0" aria-label="Playhead: use the arrow keys to move between milestones"
        aria-valuemin="0" aria-valuemax=${until}
        aria-valuenow=${Math.round(at)} aria-valuetext=${positionLabel} @pointerdown=${this.onPress}>
        ${this.renderFaults(comparison, at)}
        <i class="here ${sideOf(at / until)}" .style=${`left:${(100 * at) / until}%`}><b class="clock">${positionLabel}</b></i>
      </div>`;
  }

  /**
   * @param {Info} info
   * @param {Comparison} comparison
   * @param {number} n
   */
  renderSide({ windows = [], sides: infos = [] }, { sides, until }, n) {
    const { seen } = this;
    const { name, gaps } = sides[n];
    const { leads } = infos[n].protocol;
    const answer = this.answerOf(name);
    const reigns = reignsOf(windows[n], seen);
    const newest = Math.max(...reigns.map(({ from }) => from));
    const piece = (
      /** @type {string} */ look,
      /** @type {number} */ from,
      /** @type {number} */ to,
      /** @type {unknown} */ words,
    ) =>
      html`<span class=${look} .style=${`left:${(100 * from) / until}%;width:${(100 * (to - from)) / until}%`}>${(to - from) / until > MIN_LABEL_FRACTION ? words : nothing}</span>`;
    const { nodes = [] } = this.player?.frame?.sides?.[n] ?? {};
    const roles = nodes.map((node) => `${node.name} ${node.up ? node.role : "down"}`);
    return html`
      <section class="side ${answer < 0 ? "" : "answer"}" .style=${`grid-row:${n + 1}`} @click=${() => answer >= 0 && this.emit("answer", answer)}>
        <div class="ring" role="img" aria-label="${name}: ${roles.join(", ")}"><playground-stage inert></playground-stage></div>
        <div class="summary">
          <h2>${this.headings?.(n) ?? name}</h2>
          <div class="bar">
            ${reigns.map(({ name, from, to }) => piece(from === newest ? "now" : "", from, to, html`${name} <em>${leads}</em>`))}
            ${gaps
              .filter(({ lost }) => lost < seen)
              .map(({ lost, again }) => {
                const end = again ?? until;
                return piece(
                  "gap",
                  lost,
                  Math.min(end, seen),
                  end > seen
                    ? ""
                    : again
                      ? formatTime(Math.round((end - lost) / 1000) * 1000)
                      : "no new leader",
                );
              })}
          </div>
        </div>
      </section>`;
  }

  /**
   * Renders the faults shared by all runs, with labels where they fit.
   * @param {Comparison} comparison
   * @param {number} now
   */
  renderFaults({ faults, until }, now) {
    const { seen } = this;
    const apart = LABEL_WIDTH / Math.max(1, this.clientWidth * 0.66);
    let taken = now / until;
    return groupedFaults(faults.filter(({ at }) => at <= seen)).map(({ at, isFailure, text }) => {
      const part = at / until;
      const hasRoom = isFailure && Math.abs(part - taken) > apart && Math.abs(part - now / until) > apart;
      if (hasRoom) taken = part;
      return html`<i class="${isFailure ? "failure" : ""} ${sideOf(part)}" .style=${`left:${100 * part}%`}>${hasRoom ? html`<b>${text}</b>` : nothing}</i>`;
    });
  }

  updated() {
    const { frame, info, at = 0, seenAs, scale } = this.player ?? {};
    const stages = /** @type {NodeListOf<Stage>} */ (this.renderRoot.querySelectorAll("playground-stage"));
    for (const [n, side] of (frame?.sides ?? []).entries()) {
      const looks = seenAs ? [{ kind: /** @type {const} */ ("place"), place: seenAs }] : side.looks;
      const sideInfo = info?.sides?.[n];
      const isStill = scale === "steps" || prefersReducedMotion();
      const shown = { ...serversOf(side), looks };
      if (sideInfo)
        stages[n]?.show({ frame: shown, info: sideInfo, at: isStill ? side.at : at, still: isStill });
    }
  }

  /** @param {PointerEvent} press */
  onPress(press) {
    const { x, width } = /** @type {HTMLElement} */ (press.currentTarget).getBoundingClientRect();
    const { until = 0 } = this.player?.info?.comparison ?? {};
    drag(press, ({ clientX }) => this.bubble("scrub", Math.min(this.seen, ((clientX - x) / width) * until)));
  }
}

/**
 * Returns the class that keeps a marker's label inside the lane near either edge.
 * @param {number} part the marker's position, as a fraction of the width
 */
function sideOf(part) {
  return part < 0.12 ? "start" : part > 0.88 ? "end" : "";
}

define("playground-lanes", Lanes);
