// Styles for the lesson screen. No size here depends on the current step.

import { css, media } from "../../ui/element.js";
import { LOW, PORTRAIT } from "../../ui/media-queries.js";

const anySize = css`
  :host([lesson]) {
    grid-template:
      "bar bar" auto
      "words stage" minmax(0, 1fr)
      "run run" auto
      / auto minmax(0, 1fr);
  }
  :host([lesson]) main {
    grid-area: stage;
  }
  /* A notice covers the picture instead of shrinking it. */
  :host([lesson]) .marks .notice {
    position: absolute;
    inset: 0 0 auto;
    z-index: 3;
  }
  :host([lesson]) main > playground-intervals {
    height: min(32px + var(--clients) * 44px, 45dvh);
    overflow: hidden auto;
    scrollbar-width: thin;
  }

  .picture {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-width: 0;
    min-height: 0;
    margin: 0 28px 12px 8px;
  }
  .picture[data-arrangement="stacked"] {
    grid-template-rows: minmax(0, 1fr) auto;
  }
  .picture[data-arrangement="stacked"] playground-log-grid {
    justify-self: center;
    width: min(100%, 760px);
  }
  .picture[data-arrangement="beside"] {
    grid-template-columns: minmax(0, 1fr) clamp(360px, 44%, 480px);
    gap: 16px;
  }
  .picture[data-arrangement="beside"][data-halved] {
    --max-cell: 34px;
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  .picture[data-arrangement="logs"] playground-log-grid {
    --max-cell: 36px;
    justify-self: center;
    width: min(100%, 1040px);
  }

  .steps {
    grid-area: run;
    display: flex;
    align-items: center;
    gap: 16px;
    min-width: 0;
    height: 68px;
    padding: 0 28px;
    border-top: 1px solid var(--line);
    font-size: var(--s1);
  }
  .steps > playground-transport {
    flex: none;
    margin: 0;
  }
  .steps > :is(playground-steps, playground-track, playground-lane-track) {
    flex: 1;
    min-width: 0;
    height: 50px;
  }
  .steps > playground-lane-track {
    height: 62px;
  }
  .steps > playground-steps:has(~ playground-lane-track) {
    display: none;
  }
  .steps > .options {
    display: grid;
    place-items: center;
    width: 36px;
    padding: 0;
    border: 0;
    background: none;
    color: var(--dim);
  }
  :host([lesson]) :is(playground-story, playground-why) {
    --why-height: clamp(30cqh, 100cqh - 440px, 50cqh);
  }
  :host([lesson][present]) .steps {
    display: none;
  }
`;

const portrait = css`
  :host([lesson]) {
    grid-template:
      "bar" auto
      "stage" minmax(200px, 1fr)
      "run" auto
      "words" 348px
      / minmax(0, 1fr);
  }
  :host([lesson]) playground-story {
    min-height: 0;
  }
  .picture {
    margin: 0 12px;
  }
  .steps {
    gap: 8px;
    height: 36px;
    padding: 0 12px 0 8px;
    border: 0;
  }
  .steps > :is(playground-steps, playground-track) {
    height: 28px;
  }
  .steps > .to-sandbox {
    display: none;
  }
  .steps > playground-steps:has(~ playground-lane-track) {
    display: block;
  }
  .steps > playground-steps ~ playground-lane-track {
    display: none;
  }
  .steps:has(> playground-lane-track):not(:has(> playground-steps)) {
    height: 68px;
  }
`;

const low = css`
  .picture {
    margin: 0 12px 4px 0;
  }
  /* The story bar has the playback buttons here, but a comparison without a story still needs its track. */
  .steps:not(:has(> playground-lane-track)),
  .steps:has(> playground-steps) {
    display: none;
  }
`;

export const lessonStyles = [anySize, media(PORTRAIT, portrait), media(LOW, low)];
