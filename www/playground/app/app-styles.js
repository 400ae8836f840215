// The page's grid: captions on the left, the stage on the right and the timeline below the stage. On a phone
// the captions move to the bottom. Every area keeps its space even when it's empty, so the layout never
// shifts.

import { css, media } from "../../ui/element.js";
import { LOW, PORTRAIT } from "../../ui/media-queries.js";

const anySize = css`
  :host {
    display: grid;
    height: 100dvh;
    container-type: size;
    background: var(--ground);
    grid-template: "bar bar" auto "words stage" minmax(0, 1fr) "words run" auto / auto minmax(0, 1fr);
  }
  :host([violated]) {
    --ground: var(--red-ground);
  }
  header {
    grid-area: bar;
  }
  main {
    grid-area: stage;
    position: relative;
    display: grid;
    grid-template-rows: auto minmax(0, 1fr) auto;
    min-width: 0;
    min-height: 0;
  }
  playground-stage {
    min-height: 0;
  }
  main > playground-intervals {
    justify-self: center;
    width: min(100% - 32px, 720px);
  }
  playground-story {
    grid-area: words;
    width: clamp(320px, 30cqw, 520px);
  }
  .why button {
    min-height: 0;
    color: inherit;
  }
  .mark {
    padding: 0 20px 4px;
    color: var(--dim);
    font-size: var(--s1);
  }
  .run {
    grid-area: run;
    display: grid;
    grid-template-columns: 84px minmax(0, 1fr) auto;
    align-items: start;
    min-width: 0;
    min-height: 116px;
    padding: 12px 34px 0 8px;
  }
  .run > .more {
    display: flex;
    gap: 16px;
    margin-left: 16px;
    font-size: var(--s1);
  }
  .run > .more button {
    min-height: 24px;
  }
  :host([sandboxed]) {
    grid-template: "bar" auto "stage" minmax(0, 1fr) / minmax(0, 1fr);
  }
  :host main.sandboxed {
    display: block;
    min-height: 0;
  }
  playground-transport {
    grid-area: 1 / 1;
    margin-top: 12px;
  }
  .run:has(> playground-rows) {
    grid-template-columns: 84px minmax(0, 1fr);
    padding: 0 16px 8px 8px;
  }
  .run > playground-overview {
    grid-column: 2;
    margin-left: 8px;
  }
  .run > playground-rows {
    grid-column: 1 / -1;
  }
  playground-rows + .more {
    grid-area: 1 / 2;
    justify-self: end;
  }

  :host([quiet]) :is(.why, .tools, playground-transport) {
    display: none;
  }
  :host([quiet]) .more {
    visibility: hidden;
  }
`;

const portrait = css`
  /* Long captions and content below the button scroll, so the stage and diagram keep a minimum size. */
  :host {
    overflow-y: auto;
    grid-template: "bar" auto "stage" 1fr "run" minmax(auto, max-content) "words" max-content / minmax(0, 1fr);
  }
  main {
    min-height: min(22dvh, 100dvh - 400px);
  }
  playground-story {
    width: auto;
    min-height: 292px;
  }
  /* Answers replace the timeline so the stage keeps its size, unless the question is about the logs. */
  playground-story[asks] {
    min-height: 348px;
  }
  playground-story[asks] ~ .run:not(:has(> playground-rows[tabled])) {
    display: none;
  }
  .run {
    min-height: auto;
    padding: 8px 16px 0;
    grid-template: minmax(48px, max-content) / auto minmax(0, 1fr) auto;
  }
  .run:has(> playground-rows) {
    min-height: 160px;
    overflow-y: auto;
    grid-template-rows: none;
    grid-auto-rows: max-content;
  }
  playground-transport {
    margin-top: 4px;
  }
  .lead-in {
    display: none;
  }
`;

const low = css`
  playground-story {
    --edge-room: 24px;
    --text-height: 56%;
    width: 41vw;
  }
  .run {
    display: none;
  }
`;

export const appStyles = [anySize, media(PORTRAIT, portrait), media(LOW, low)];
