// Places a story's main button, Back and its steps. On a wide screen, they share the bottom bar, as the sandbox's
// controls do. On a phone, the main button is at the bottom right, and a lesson's steps are in the header.

import { css, media } from "../../ui/element.js";
import { PORTRAIT, SIDE_BY_SIDE } from "../../ui/media-queries.js";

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
    --main-button: calc(11.5 * (var(--s2) + var(--growth, 0px)));
    --buttons: calc(34px + 1.3 * var(--main-button));
  }
  :where(.rule-story > *, :has(~ .steps), :has(> .steps) ~ *)::part(go) {
    flex: none;
    gap: 8px;
    min-height: 44px;
    padding: 0 10px;
    font-size: var(--s2);
    text-align: center;
  }
`;

const sideBySide = css`
  :where(.rule-story > *, :has(~ .steps))::part(go) {
    width: var(--main-button);
  }
  :host > .steps {
    padding-left: var(--buttons);
  }
  /* The buttons stay in the story bar, so that the keyboard reaches them straight after the text. */
  :host > playground-story:has(~ .steps) {
    &::part(go),
    &::part(back) {
      position: absolute;
      inset: auto auto 12px 34px;
      min-height: 44px;
    }
    &::part(back) {
      margin-left: calc(var(--main-button) + 16px);
      font-size: var(--s1);
    }
    &::part(links) {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      gap: 0 22px;
      padding-bottom: 8px;
    }
    &::part(controls) {
      align-content: space-between;
    }
  }
`;

const portrait = css`
  :host(:is([screen="lesson"], [screen="comparison"])) playground-story {
    &::part(controls) {
      flex-flow: row-reverse wrap-reverse;
      gap: 0 8px;
      padding-bottom: 6px;
    }
    &::part(go) {
      flex: 1 1 auto;
      min-width: 46%;
    }
    &::part(links) {
      flex: 999 1 auto;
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

export const transportStyles = [anySize, media(SIDE_BY_SIDE, sideBySide), media(PORTRAIT, portrait)];
