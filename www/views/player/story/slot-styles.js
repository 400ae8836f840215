// Fits the story bar into the sandbox's slot for a headline. The caption is on the left
// and scrolls if it must. The main button and the links are on the right, or below it in a tall slot.

import { css } from "../../../ui/element.js";
import { scrolling } from "../../../ui/styles.js";

export const slotStyles = css`
  @container headline (height > 0) {
    :host,
    :host([asks]) {
      grid-template: minmax(0, 1fr) / minmax(0, 1fr) fit-content(40%);
      gap: 0 12px;
      height: 100%;
      padding: 0;
      font-size: var(--s1);
      line-height: 1.35;
    }
    .narration,
    .narration[data-tight] {
      align-self: stretch;
      align-content: start;
      gap: 0;
      min-height: 0;
      max-height: none;
      padding: 0;
    }
    .narration .text b {
      --s3: 20px;
      margin: 0 0 2px;
      font-size: var(--s3);
      line-height: 1.2;
      text-wrap: pretty;
    }
    /* If the caption has to scroll, its title stays in view, because that may be a puzzle's goal. */
    .narration[data-tight] .text b {
      order: -1;
      font-size: var(--s1);
    }
    .narration[data-tight] .text:has(> span:first-child) {
      display: grid;
    }
    .controls {
      justify-content: end;
      gap: 0 12px;
      margin: 0 -5px;
    }
    .controls > .go:not(.plain) {
      flex: none;
      gap: 8px;
      max-width: 100%;
      min-height: 38px;
      padding: 2px 14px;
      font-size: var(--s2);
    }
    hr {
      display: block;
      height: 0;
    }
    .links,
    :host([asks]) .links {
      display: contents;
    }
    .controls :not(.playback) > button.plain,
    .controls > button.plain,
    .note {
      min-height: 26px;
    }

    /* Answers need the full width, so they follow the question. */
    :host([asks]) {
      display: block;
      overflow-x: hidden;
      ${scrolling}
    }
    :host([asks]) :is(.narration, .controls) {
      justify-content: start;
      background: none; /* it would cover the bar's own shadow */
    }
    .answers {
      flex: initial;
      display: flex;
      flex-wrap: wrap;
      gap: inherit;
      margin: 0;
    }
    .answer {
      gap: 8px;
      min-height: 28px;
      margin-bottom: 4px;
      padding: 2px 10px;
      border-radius: 8px;
    }
  }
  @container headline (height >= 120px) {
    :host {
      grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
      padding-bottom: 10px;
    }
    .controls {
      justify-content: start;
    }
    hr {
      display: none;
    }
  }
`;
