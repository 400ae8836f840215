// Shrinks the parts of a picture together. It uses a transform, because under `zoom` WebKit reports an element's box
// in other units than the pointer's position, so clicks and strokes would miss.

import { html } from "../../ui/element.js";

/**
 * Lays the parts out in their parent's grid, enlarged so that it fills the parent once it has been scaled down.
 * @param {number} scale
 * @param {unknown} parts
 */
export function renderScaled(scale, parts) {
  const grid = "display:grid;grid-area:1/1/-1/-1;grid-template:inherit;gap:inherit;contain:size";
  const shrunk = `width:${100 / scale}%;height:${100 / scale}%;scale:${scale};transform-origin:0 0`;
  return html`<div .style=${scale < 1 ? `${grid};${shrunk}` : grid}>${parts}</div>`;
}
