// The playback buttons. The sandbox leads with Step, while a story's own button leads and these stay small.

import { css, html, nothing } from "../../ui/element.js";
import { icon } from "../../ui/icons.js";

export const playbackStyles = css`
  .playback {
    display: flex;
  }
  .playback > button {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 8px;
    padding: 0;
  }
  .playback.small > button {
    width: 28px;
    border: 0;
    background: none;
  }
`;

/**
 * @param {(move: "play" | "step" | "stepBack") => unknown} move
 * @param {{ isPlaying: boolean, isSmall?: boolean, canStep?: boolean }} state
 */
export function renderPlayback(move, { isPlaying, isSmall = false, canStep = true }) {
  const play = html`<button aria-label=${isPlaying ? "Pause" : "Play"} title="Play or pause (space)"
    @click=${() => move("play")}>${icon(isPlaying ? "pause" : "play")}</button>`;
  // A story has a Back button of its own.
  const stepping = html`
    <button aria-label=${isSmall ? "Previous event" : "Back"} title="Step back (,)"
      @click=${() => move("stepBack")}>${icon("back")}</button>
    <button class=${isSmall ? nothing : "first"} aria-label=${isSmall ? "Next event" : nothing}
      title="Step forward (.)"
      @click=${() => move("step")}>${isSmall ? nothing : "Step"}${icon("step")}</button>`;

  const buttons = isSmall ? [play, canStep ? stepping : nothing] : [stepping, play];
  return html`<div class="playback ${isSmall ? "small" : ""}" role="group" aria-label="Playback">${buttons}</div>`;
}
