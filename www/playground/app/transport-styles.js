// The bottom bar. After the front page, the playback buttons are at the bottom left, at one size, and the rest of the bar
// makes room for them. On a phone, a lesson's steps are in the header.

import { css, media } from "../../ui/element.js";
import { LOW, PORTRAIT, SIDE_BY_SIDE } from "../../ui/media-queries.js";

const anySize = css`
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
  .steps > :is(playground-steps, playground-track, playground-lane-track) {
    flex: 1;
    min-width: 0;
  }
  .steps > :is(playground-steps, playground-track) {
    height: 50px;
  }
  /* The options have this link too. */
  @media (width < 900px) {
    .steps .to-sandbox {
      display: none;
    }
  }
  :host {
    --main-type: calc(var(--s2) + var(--growth, 0px));
    --main-button: calc(196px + 11.5 * var(--growth, 0px));
    --playback: calc(var(--main-button) + 100px);
    --main-left: 34px;
    --main-bottom: 12px;
    --buttons: calc(var(--main-left) + var(--playback) + 20px);
  }
  /* The buttons stay with their text in the markup, so that the keyboard reaches them straight after. */
  playground-story:not(.head > *)::part(playback) {
    position: absolute;
    inset: auto auto var(--main-bottom) var(--main-left);
    width: var(--playback);
  }
  playground-story:not(.head > *)::part(alone) {
    width: var(--main-button);
  }
  .steps > .by-event {
    margin: 0 -4px 0 -8px;
  }
`;

const sideBySide = css`
  :host > .steps {
    padding-left: var(--buttons);
  }
  :host([docked]) > playground-story {
    &::part(links) {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      gap: 0 22px;
      padding-bottom: 8px;
    }
    &::part(controls) {
      display: grid;
      grid-template: 1fr / minmax(0, 1fr); /* the first row pushes the links down */
      place-content: stretch;
      align-items: start;
    }
  }
  /* Without a bar across the page, the text and “Why?” end above the button. */
  :host([docked]) > playground-story:not(:has(~ .steps)) {
    border-bottom: calc(48px + var(--main-bottom)) solid #0000;

    & ~ playground-why {
      margin-bottom: calc(52px + var(--main-bottom));
    }
  }
`;

const low = css`
  :host {
    --main-type: 15px;
    --main-button: 172px;
    --main-left: 14px;
    --main-bottom: 6px;
  }
`;

/** The links share the buttons' row, in as many lines as they need. If one is too wide for that, they go above. */
const portrait = css`
  :host {
    --main-type: calc(15px + var(--growth, 0px));
    --main-button: min(50vw - 16px, 260px);
    --playback: clamp(216px, 100vw - 140px, 360px);
    --main-left: 12px;
    --main-bottom: 7px;
  }
  :host([docked]) playground-story:not(.head > *) {
    padding-inline: var(--main-left);
    padding-bottom: env(safe-area-inset-bottom);

    &::part(controls) {
      flex-flow: row wrap-reverse;
      align-items: end;
      gap: 6px 12px;
      padding-bottom: var(--main-bottom);
    }
    &::part(answers) {
      order: 1; /* the rows wrap upwards */
    }
    &::part(playback) {
      position: static;
    }
    &:has(> [slot="tools"] button) {
      --link-wrapping: nowrap; /* together with the tools, a wrapped link would be taller than the buttons */
    }
    &::part(links) {
      --link-height: 24px;
      flex: 1 1 min-content;
      flex-wrap: wrap;
      align-items: stretch;
      gap: 0 14px;
      align-self: stretch;
      min-height: 0;
      margin-block: -2px;
      overflow: visible;
      mask: none;
      font-size: var(--s1);
    }
  }
  .steps {
    gap: 8px;
    height: 36px;
    padding: 0 12px;
    border: 0;
  }
  header.site > .steps {
    flex: 99 1 0;
    gap: 4px;
    min-width: 36vw;
    margin-right: -6px;
    padding: 0;
  }
  @media (max-width: 599px) {
    header.site:has(.steps) > :is(.name:not(:focus-within), .space) {
      position: absolute;
      clip-path: inset(50%);
    }
    header.site:has(.steps) > .to-search {
      display: none;
    }
  }
  .steps > :is(playground-steps, playground-track) {
    height: 28px;
  }
  .steps:has(> playground-lane-track) {
    height: 68px;
  }
`;

/** An embedded sandbox keeps a story's buttons in its headline instead. */
const inSandbox = css`
  /* The head can't be the story's container here, because the buttons couldn't leave it. */
  .sandbox-room:has(.head > playground-story) {
    container-name: headline;
  }
  :host .sandbox > .head:has(> playground-story) {
    container: none;
  }
`;

export const transportStyles = [
  anySize,
  inSandbox,
  media(SIDE_BY_SIDE, sideBySide),
  media(LOW, low),
  media(PORTRAIT, portrait),
];
