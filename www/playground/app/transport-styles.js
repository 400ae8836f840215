// The bottom bar. After the front page, every story's main button is at the bottom left, at one size, and the rest of the
// bar makes room for it. Without a story, the sandbox's Step is there. On a phone, a lesson's steps are in the header.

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
  /* The event buttons come and go, which mustn't move the track. */
  .steps > .playback {
    flex: 0 0 84px;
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
    --main-button: calc(11.5 * var(--main-type));
    --main-left: 34px;
    --main-bottom: 12px;
    --main-right: calc(var(--main-left) + var(--main-button));
    --buttons: calc(var(--main-right) + 0.3 * var(--main-button));
  }
  /* The button stays with its text in the markup, so that the keyboard reaches it straight after. */
  :host([docked]) playground-story::part(go),
  :host([docked]) .sandbox .experiment button {
    position: absolute;
    inset: auto auto var(--main-bottom) var(--main-left);
    flex: none;
    gap: 8px;
    width: var(--main-button);
    max-width: none;
    min-height: 44px;
    padding: 0 10px;
    border: 1px solid var(--edge);
    border-radius: 12px;
    font-size: var(--main-type);
    line-height: 1.15;
    text-align: center;
    text-decoration-line: none;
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
      align-content: safe end;
    }
    &[asks]::part(controls) {
      align-content: space-between;
    }
    &::part(back) {
      position: absolute;
      inset: auto auto var(--main-bottom) calc(var(--main-right) + 16px);
      min-height: 44px;
      font-size: var(--s1);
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
    --main-left: 14px;
    --main-bottom: 6px;
  }
`;

/** The links share the button's row, in as many lines as they need. */
const portrait = css`
  :host {
    --main-type: calc(15px + var(--growth, 0px));
    --main-button: min(50vw - 16px, 260px);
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
    &::part(go) {
      position: static;
    }
    &::part(links) {
      --link-height: 24px;
      flex: 1 1 0;
      flex-wrap: wrap;
      align-items: stretch;
      gap: 0 14px;
      min-height: 48px;
      margin-block: -2px;
      overflow: visible;
      mask: none;
      font-size: var(--s1);
    }
  }
  .steps {
    gap: 8px;
    height: 36px;
    padding: 0 12px 0 8px;
    border: 0;
  }
  header.site > .steps {
    flex: 99 1 0;
    gap: 4px;
    min-width: 36vw;
    margin-inline: -6px;
    padding: 0;

    & > .playback {
      flex: none;
    }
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

/** The sandbox with a story or an experiment. An embedded one has no such bar, and keeps the button in its headline. */
const inSandbox = css`
  /* The head can't be the story's container here, because the button couldn't leave it. */
  .sandbox-room:has(.head > playground-story) {
    container-name: headline;
  }
  :host .sandbox:has(> .head > playground-story, .experiment) {
    --playback: 164px;
    --before-playback: calc(var(--main-right) + 12px - var(--margin));
    position: relative;

    & > .head {
      container: none;
    }
    & playground-headline {
      position: static;
    }
    & > .playback > .first {
      border-color: var(--line);
      background: var(--raised);
      color: inherit;
    }
    &:is([data-size="short"], [data-size="stack"]) {
      --playback: 116px;

      & > .playback > button {
        flex-basis: 30px;
        font-size: var(--s1);
      }
      & > .playback > .first {
        flex-basis: 44px;
      }
    }
    &[data-size="stack"] {
      --before-playback: 0px;

      & > .playback {
        align-self: start;
        width: var(--playback);
        margin-top: 4px;
      }
      & > .playback > button {
        height: 32px;
      }
      & > .time {
        gap: 0;
        margin-left: calc(var(--playback) + 12px);
      }
      & .speed {
        display: none;
      }
    }
  }
`;

export const transportStyles = [
  anySize,
  inSandbox,
  media(SIDE_BY_SIDE, sideBySide),
  media(LOW, low),
  media(PORTRAIT, portrait),
];
