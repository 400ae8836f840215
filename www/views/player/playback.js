// The playback buttons of the sandbox, stories and comparisons: Back, the main button and Play. Each has a fixed
// position whatever its label, so that a resting pointer keeps pressing the same one.

import { css, html, nothing } from "../../ui/element.js";
import { icon } from "../../ui/icons.js";

export const playbackStyles = css`
  .playback {
    display: flex;
    align-items: end;
    gap: var(--playback-gap, 6px);
  }
  .playback > button,
  .playback > button.plain,
  .tool {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: center;
    gap: 6px;
    padding: 0;
  }
  .playback > button,
  .playback > button.plain {
    width: var(--playback-side, 44px);
    min-height: 44px;
    border: 1px solid var(--line);
    border-radius: 12px;
    text-align: center;
    text-decoration-line: none;
  }
  .playback > button.go {
    flex: 1;
    min-width: 0;
    padding: 0 8px;
    border-color: var(--edge);
    font-size: var(--main-type, var(--s2));
    line-height: 1.15;
  }
  .playback > button.go:not(.plain) {
    font-weight: 650;
  }
  .playback > button.go.first {
    border-color: var(--ink);
  }
  .playback > .go .symbol {
    width: 0.8em;
  }
  @media (width < 380px) {
    .playback > .go .symbol {
      display: none;
    }
  }

  .by-event {
    display: flex;
  }
  button.tool {
    min-width: 32px;
    border: 0;
    background: none;
    color: var(--dim);
  }
  @media (hover: hover) {
    button.tool:hover {
      color: var(--ink);
    }
  }
`;

/**
 * @typedef {object} Playback
 * @property {unknown} main the button that advances the run. It has the class `go`
 * @property {{ isUndo?: boolean, key?: string, isDisabled?: boolean, press: () => unknown }} [back] reverses the main button
 * @property {{ isPlaying: boolean, press: () => unknown }} [play]
 */

/**
 * Renders the three buttons, or only the main one on a screen that has nothing to play.
 * @param {Playback} buttons
 */
export function renderPlayback({ main, back, play }) {
  const { isUndo = false, key = "", isDisabled = false } = back ?? {};
  const label = isUndo ? "Undo" : "Back";
  // A disabled button would lose the keyboard focus, so this one is only marked.
  const backButton = html`
    <button class="back" aria-label=${label} title=${key ? `${label} (${key})` : label}
      aria-disabled=${isDisabled || nothing} @click=${back?.press}>${icon(isUndo ? "undo" : "back")}</button>`;

  return html`
    <div class="playback" part="playback ${play ? "" : "alone"}" role="group" aria-label="Playback">
      ${back ? backButton : nothing}${main}${play ? renderPlay(play) : nothing}
    </div>`;
}

/** @param {NonNullable<Playback["play"]>} play */
export function renderPlay({ isPlaying, press }, className = "") {
  return html`<button class=${className} aria-label=${isPlaying ? "Pause" : "Play"} title="Play or pause (space)"
    @click=${press}>${icon(isPlaying ? "pause" : "play")}</button>`;
}

/**
 * Renders the small buttons that move by one event. They accompany a timeline whose main button takes larger steps.
 * @param {(move: "step" | "stepBack") => unknown} move
 */
export function renderEventButtons(move) {
  return html`
    <span class="by-event">
      <button class="tool" aria-label="Previous event" title="Previous event (,)"
        @click=${() => move("stepBack")}>${icon("previous")}</button>
      <button class="tool" aria-label="Next event" title="Next event (.)"
        @click=${() => move("step")}>${icon("next")}</button>
    </span>`;
}

/**
 * Renders the button at the end of the bar, which opens the menu of everything else.
 * @param {(event: Event) => unknown} open
 */
export function renderOptionsButton(open) {
  return html`<button class="tool options" aria-haspopup="menu" aria-label="Options" title="Options"
    @click=${open}>${icon("dots")}</button>`;
}
