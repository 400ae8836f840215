// Renders the moves of a puzzle: their buttons, and the arrows and lines that run under them.

import { repeat } from "lit/directives/repeat.js";
import { termsOf } from "../../../engine/terms.js";
import { css, html, svg } from "../../../ui/element.js";
import { curvePath, pointAt } from "../../../views/draw/geometry.js";
import { headAtEnd } from "../../../views/stage/arrows.js";
import { placed } from "../overlay.js";
import { hasTerms } from "../picture.js";

/** @import { Scene } from "../../../views/stage/scene.js" */
/** @import { Button } from "./buttons.js" */

/**
 * @param {Button[]} buttons
 * @param {Scene} scene
 * @param {string | undefined} marked the key of the move that the solution makes next
 * @param {(key: string) => void} make
 */
export function renderMoves(buttons, scene, marked, make) {
  /** @param {Button} button */
  const renderButton = ({ move: { key, label, message }, box }) => html`
    <button class="move ${message ? "first" : "power"}" .style=${placed(box)} aria-current=${key === marked}
      @click=${() => make(key)}>
      ${message ? html`<span class="sr">Deliver</span> ${label} <span class="sr">from ${message.from} to ${message.to}</span>` : label}
    </button>`;

  return html`
    <svg class="lines" aria-hidden="true">${buttons.map((button) => renderLine(button, scene))}</svg>
    <div class=${scene.layout.isCompact ? "" : "roomy"} role="group" aria-label="Your moves">
      ${repeat(buttons, ({ id }) => id, renderButton)}
    </div>`;
}

/**
 * Renders a message's arrow in the stage's colours, or the line that attaches a power to its server.
 * @param {Button} button
 * @param {Scene} scene
 */
function renderLine({ move: { message }, path }, scene) {
  if (!message) return svg`<path class="power" d=${curvePath(path)}></path>`;

  const isOld = hasTerms(scene.frame) && !termsOf(scene.frame).current.has(message.term);
  const tone = message.family === "client" ? "request" : isOld ? "old" : "current";
  return svg`
    <g class="arrow ${tone} ${message.reply ? "reply" : ""}">
      <path d=${curvePath(path)}></path><polygon points=${headAtEnd(path, scene)}></polygon>
    </g>`;
}

/**
 * Moves a new message's button along its arrow, from its sender to its position.
 * @param {HTMLElement} element
 * @param {Button} button
 * @param {number} duration in milliseconds
 */
export function flyIn(element, { box, path }, duration) {
  const { x, y } = pointAt(path, 0);
  const translate = `${x - box.x - box.w / 2}px ${y - box.y - box.h / 2}px`;
  element.animate([{ translate, opacity: 0.2 }, { translate: "0 0" }], { duration, easing: "ease-out" });
}

export const moveStyles = css`
  .lines {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    color: var(--now);
    pointer-events: none;
  }
  .lines path {
    fill: none;
    stroke: currentColor;
    stroke-width: 3;
    stroke-linecap: round;
  }
  .lines polygon {
    fill: currentColor;
  }
  .reply path {
    stroke-dasharray: 6 7;
  }
  .old {
    color: var(--past);
  }
  .request {
    color: var(--ink);
  }
  .lines .power {
    color: var(--red);
  }
  button.move {
    position: absolute;
    width: calc(var(--w) - 6px);
    height: calc(var(--h) - 6px);
    min-height: 0;
    margin: 3px;
    padding: 0;
    border-radius: 10px;
    font-size: var(--s1);
    font-weight: 600;
    white-space: nowrap;
  }
  /* A finger needs a larger target than the picture has room to draw. */
  button.move::after {
    position: absolute;
    inset: -4px;
    content: "";
  }
  .roomy button.move {
    font-size: var(--s2);
  }
  button.move.power {
    border: 2.5px solid var(--red);
    color: var(--red);
  }
  button.move[aria-current="true"] {
    box-shadow:
      0 0 0 2px var(--ground),
      0 0 0 6px var(--now);
  }
`;
