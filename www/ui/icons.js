// The icons on buttons.

import { css, html, svg } from "./element.js";

const SHAPES = {
  back: svg`<path stroke-width="2.4" d="M10 3L5 8l5 5"></path>`,
  forward: svg`<path stroke-width="2.4" d="M6 3l5 5-5 5"></path>`,
  undo: svg`<path stroke-width="2" d="M5.5 2.5L2 6l3.5 3.5M2.5 6H10a3.75 3.75 0 0 1 0 7.5H7"></path>`,
  previous: svg`<path class="solid" d="M13 3v10L6 8z"></path><path d="M3.5 3v10"></path>`,
  next: svg`<path class="solid" d="M3 3v10l7-5z"></path><path d="M12.5 3v10"></path>`,
  play: svg`<path class="solid" d="M4 2.5v11l9-5.5z"></path>`,
  pause: svg`<path class="solid" d="M4.5 3h2v10h-2zM9.5 3h2v10h-2z"></path>`,
  cut: svg`
    <circle cx="3.5" cy="4" r="2"></circle>
    <circle cx="3.5" cy="12" r="2"></circle>
    <path d="M5.2 5.2L14.5 13M5.2 10.8L14.5 3"></path>`,
  link: svg`
    <circle cx="3" cy="8" r="2"></circle>
    <circle cx="13" cy="8" r="2"></circle>
    <path d="M5 8h6"></path>`,
  down: svg`<path d="M4 6l4 4 4-4"></path>`,
  dots: svg`<path stroke-width="3" d="M2.5 8h0M8 8h0M13.5 8h0"></path>`,
  tick: svg`<path d="M2.5 8.5l3.5 3.5 7.5-8"></path>`,
  search: svg`<circle cx="7" cy="7" r="4.5"></circle><path d="M10.5 10.5L14 14"></path>`,
  dash: svg`<path d="M4 8h8"></path>`,
  cross: svg`<path d="M3.5 3.5l9 9m0-9l-9 9"></path>`,
};

export const iconStyles = css`
  .symbol {
    flex: none;
    width: 16px;
    height: 16px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.7;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .symbol .solid {
    fill: currentColor;
  }
`;

/** @param {keyof typeof SHAPES} name */
export function icon(name) {
  return html`<svg class="symbol" viewBox="0 0 16 16" aria-hidden="true">${SHAPES[name]}</svg>`;
}
