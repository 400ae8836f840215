// The marks that all the timelines draw alike: a leader's bar, the commits and the playhead.

import { css, nothing, svg } from "../../ui/element.js";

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
 * Renders a leader's bar.
 * @param {{ left: number, right: number, middle: number, thickness: number, radius?: number, isNewest: boolean }} bar
 * @param {{ name: string, x: number | null }} [label]
 */
export function renderLeadership({ left, right, middle, thickness, radius = 0, isNewest }, label) {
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
