// Layout for everything that opens on demand: menus and the “Why?” box.

import { css, media } from "../../../ui/element.js";
import { CRAMPED, LOW, PORTRAIT } from "../../../ui/media-queries.js";

const anySize = css`
  .footnote {
    margin-top: 12px;
    color: var(--dim);
    font-size: var(--s1);
  }
  [slot="tools"] {
    display: contents;
  }
  /* The box opens below the main button, so the stage never shrinks. It leaves room for a caption and two rows of links. */
  playground-story,
  playground-why {
    --why-height: clamp(40cqh, 100cqh - 410px, 54cqh);
  }
  :host > playground-why {
    grid-area: words;
    position: relative;
    align-self: end;
    width: clamp(320px, 30cqw, 520px);
    min-width: 0;
    min-height: 0;
    height: var(--why-height);
  }
  playground-story:has(~ playground-why) {
    --text-height: 50%;
    --s4: var(--s3);
    margin-bottom: var(--why-height);
  }
  /* On a low screen, the chain of causes needs more of the column, and the caption is set smaller. */
  @container (520px < height < 760px) and (orientation: landscape) {
    playground-story,
    playground-why {
      --why-height: calc(100cqh - 320px);
    }
    :host > playground-story:has(~ playground-why) {
      --text-height: 44%;
      font-size: var(--s1);
    }
  }
  main > playground-lanes {
    margin: 8px 28px 12px 8px;
  }
`;

const small = css`
  main > playground-lanes {
    margin: 0 12px;
  }
  :host > playground-why {
    position: fixed;
    inset: auto 0 0;
    z-index: 8;
    width: auto;
    border-radius: 16px 16px 0 0;
    box-shadow: 0 -6px 24px rgb(0 0 0 / 18%);
    height: auto;
    max-height: 54cqh;
    padding: 12px 16px;
  }
  playground-story:has(~ playground-why) {
    margin-bottom: 0;
  }
`;

/** A bottom sheet would cover the whole window, so the “Why?” box extends the page below the buttons instead. */
const cramped = css`
  :host {
    position: relative;
  }
  :host > playground-why {
    position: absolute;
    inset: 100% 0 auto;
    align-self: start;
    max-height: none;
  }
`;

export const popupStyles = [anySize, media(`${PORTRAIT}, ${LOW}`, small), media(CRAMPED, cramped)];
