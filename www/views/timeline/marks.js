// The marks that all the timelines draw alike: a leader's bar, the commits and the playhead.

import { guard } from "lit/directives/guard.js";
import { css, nothing, svg } from "../../ui/element.js";
import { textWidth } from "../draw/labels.js";
import { roomOn } from "./overview-model.js";

export const markStyles = css`
  svg {
    display: block;
    width: 100%;
    height: 100%;
    overflow: visible;
  }
  .leadership rect {
    fill: var(--past);
  }
  .leadership.newest rect {
    fill: var(--now);
  }
  .leadership text {
    fill: var(--on-now);
    text-anchor: start;
    dominant-baseline: central;
  }
  .commit {
    fill: var(--data);
    stroke: var(--data-edge);
  }
  .playhead {
    fill: var(--ink);
    stroke: var(--ink);
  }
`;

/**
 * Renders a leader's bar, with the first of its names that fits between the marks on it.
 * @param {{ left: number, right: number, middle: number, thickness: number, radius?: number, isNewest: boolean }} bar
 * @param {{ names: string[], font: number, marks?: number[] }} label `marks` are x coordinates, in order
 */
export function renderLeadership(bar, { names, font, marks = [] }) {
  const { left, right, middle, thickness, radius = 0, isNewest } = bar;
  const placed = names.map((name) => ({ name, x: roomOn([left, right], marks, textWidth(name, font)) }));
  const label = thickness >= font ? placed.find(({ x }) => x !== null) : undefined;

  return svg`
    <g class="leadership ${isNewest ? "newest" : ""}">
      <rect x=${left} y=${middle - thickness / 2} width=${Math.max(1, right - left)} height=${thickness}
        rx=${radius}></rect>
      ${label ? svg`<text x=${label.x} y=${middle}>${label.name}</text>` : nothing}
    </g>`;
}

/**
 * Renders a diamond for each commit.
 * @param {{ x: number, y: number }[]} commits
 * @param {number} size the distance from a diamond's centre to its corners
 */
export function renderCommits(commits, size) {
  const sides = `l${size} ${size}l${-size} ${size}l${-size} ${-size}z`;
  return svg`<path class="commit" d=${commits.map(({ x, y }) => `M${x} ${y - size}${sides}`).join("")}></path>`;
}

/**
 * Only renders a run's history again if it may look different. During playback, most frames move the run's end by
 * less than a pixel, and then only the playhead is redrawn.
 * @param {import("../player/player.js").Player} player
 * @param {number} endX the x coordinate of the run's end
 * @param {unknown[]} inputs anything else that the history depends on
 * @param {() => unknown} render
 */
export function whenChanged({ moving, revision, window }, endX, inputs, render) {
  const version = moving ? `${Math.round(endX)} ${window?.actions.length}` : revision;
  return guard([version, ...inputs], render);
}
