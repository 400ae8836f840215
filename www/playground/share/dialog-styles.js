// Styles for the Share dialog: the preview on the left, the words on the right, and the outputs along the
// bottom.

import { css, unsafeCSS } from "../../ui/element.js";
import { CRAMPED } from "../../ui/media-queries.js";

/** In pixels. */
export const PREVIEW_HEIGHT = 420;

/** The fields, options and buttons, which a page without a run has too. */
export const formStyles = css`
  .name {
    display: block;
    margin: 12px 0 4px;
    font-weight: 600;
  }
  .field {
    display: flex;
    gap: 8px;
  }
  input[type="text"] {
    flex: 1;
    width: 100%;
    min-width: 0;
  }

  .options {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 10px;
    margin: 12px 0 4px;
    font-size: var(--s1);
  }
  .options label {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 32px;
  }
  .options input {
    width: 16px;
    height: 16px;
    margin: 0;
    accent-color: var(--ink);
  }
  /* The sandbox's sizes have long labels, which would push this onto a second row. */
  .options select:last-of-type {
    width: 9.5em;
    text-overflow: ellipsis;
  }
  .options label:last-of-type {
    margin-right: auto;
  }

  .uses {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .uses > * {
    display: grid;
    flex: 1 0 auto;
    place-items: center;
    min-height: 40px;
    padding: 4px 12px;
    border: 1px solid var(--line);
    border-radius: 8px;
    color: inherit;
    font-weight: 600;
    text-decoration-line: none;
  }
  .uses a:hover {
    background: var(--press);
  }
`;

export const layoutStyles = css`
  dialog {
    width: min(1160px, 100vw - 24px);
    max-width: none;
    height: min(640px, 100dvh - 24px);
    max-height: none;
    padding: 0;
    overflow: hidden;
    font-size: var(--s1);
  }
  dialog[open] {
    display: grid;
    grid-template: "title top close" auto "middle middle middle" minmax(0, 1fr) "bottom bottom bottom" auto / auto minmax(
        0,
        1fr
      ) auto;
  }
  h2 {
    margin: 0;
    padding: 0 16px 0 24px;
    align-self: center;
  }

  .top {
    grid-area: top;
    display: flex;
    align-items: center;
    gap: 16px;
    height: 60px;
    padding-right: 12px;
  }
  .top .switch {
    flex: none;
  }
  .top .switch button {
    font-weight: 600;
  }
  .top .plain {
    margin-left: auto;
    color: var(--dim);
  }
  .close {
    position: static;
    grid-area: close;
    margin: auto 8px auto 0;
  }

  .middle {
    display: grid;
    grid-area: middle;
    grid-template: "preview naming" max-content "preview words" minmax(0, 1fr) / minmax(0, 640px) minmax(
        300px,
        1fr
      );
    column-gap: 24px;
    padding: 0 12px 0 24px;
  }
  .middle > * {
    overflow: hidden auto;
    scrollbar-width: thin;
  }
  .naming {
    grid-area: naming;
    padding: 3px 12px 5px 3px;
  }
  .preview {
    grid-area: preview;
  }
  .preview consensus-playground {
    max-height: ${PREVIEW_HEIGHT}px;
    margin: 0 auto;
  }
  .placeholder {
    height: ${PREVIEW_HEIGHT}px;
    border: 1px solid var(--line);
    border-radius: 12px;
  }
  .words {
    grid-area: words;
    padding: 3px 12px 12px 3px;
    scroll-padding-bottom: 56px; /* the height of .afresh */
  }
  .heading {
    display: grid;
    grid: auto auto / auto-flow minmax(0, 1fr);
    grid-template-columns: minmax(0, 1fr) 9.5em;
    column-gap: 10px;
  }
  .heading .name {
    margin-top: 0;
  }
  .problem:not(:empty) {
    margin-top: 4px;
    color: var(--red);
  }
  #names-problem {
    text-align: right;
  }
  .afresh {
    position: sticky;
    bottom: -12px;
    display: flex;
    align-items: center;
    gap: 10px;
    margin-bottom: -12px;
    padding: 8px 0;
    background: var(--raised);
  }
  .note {
    margin-top: 14px;
    color: var(--dim);
  }

  .bottom {
    position: relative;
    display: flex;
    grid-area: bottom;
    align-items: center;
    gap: 10px;
    min-height: 64px;
    padding: 8px 24px;
    border-top: 1px solid var(--line);
    background: var(--ground);
  }
  .bottom > button,
  .split > button {
    display: flex;
    flex: none;
    align-items: center;
    justify-content: center;
    gap: 6px;
    min-height: 42px;
    padding: 0 16px;
    border-radius: 10px;
    font-weight: 600;
    white-space: nowrap;
  }
  .split {
    display: flex;
  }
  .split > :first-child:not(:only-child) {
    border-radius: 10px 0 0 10px;
  }
  .split > button + button {
    margin-left: -1px;
    padding: 0 12px;
    border-radius: 0 10px 10px 0;
  }
  .bottom > .said {
    flex: 1;
    min-width: 0;
    min-height: 0;
    line-height: 1.2;
  }
  .bottom > .more {
    border: 0;
    background: none;
  }
  .bottom [aria-expanded="true"]:enabled {
    background: var(--press);
  }

  .sheet {
    position: absolute;
    inset: auto auto calc(100% + 6px) 24px;
    z-index: 3;
    width: min(640px, 100% - 48px);
    max-height: min(500px, 100dvh - 170px);
    padding: 16px 18px;
    overflow: hidden auto;
    border: 1px solid var(--edge);
    border-radius: 12px;
    outline: none;
    background: var(--raised);
    box-shadow: 0 8px 28px rgb(0 0 0 / 18%);
  }
  .sheet[data-sheet="more"] {
    inset-inline: auto 24px;
    width: min(520px, 100% - 48px);
  }
  .sheet playground-picture {
    --picture-height: min(300px, 36dvh);
    --picture-fit: contain;
  }
  .sheet > .switch {
    margin-bottom: 10px;
  }
  .progress {
    display: flex;
    align-items: center;
    gap: 14px;
  }
  .progress progress {
    flex: 1;
    min-width: 0;
    accent-color: var(--ink);
  }
  .phone {
    display: flex;
    align-items: center;
    gap: 16px;
    margin-top: 12px;
    color: var(--dim);
  }
  .qr {
    flex: none;
    box-sizing: border-box;
    width: 152px;
    border: 1px solid var(--line);
    border-radius: 8px;
  }

  @media (width < 860px) {
    dialog {
      height: calc(100dvh - 24px);
    }
    h2 {
      padding-left: 16px;
    }
    .top {
      gap: 8px;
      height: 52px;
      padding-right: 4px;
    }
    .middle {
      display: block;
      padding: 0 12px;
      overflow: hidden auto;
    }
    .middle > * {
      overflow: visible;
    }
    .naming {
      padding: 0 3px 10px;
    }
    /* The start of the options stays in view, to show that there is more below. */
    .preview consensus-playground {
      max-height: clamp(340px, 100dvh - 290px, 480px);
    }
    .words {
      padding: 12px 3px;
    }
    .afresh {
      position: static;
    }
    .bottom {
      flex-wrap: wrap;
      gap: 8px;
      padding: 8px 12px;
    }
    .bottom > :is(button, .split),
    .split > :first-child {
      flex: 1 0 auto;
    }
    .bottom > button,
    .split > button {
      padding: 0 10px;
    }
    .bottom > .said {
      order: -1;
      flex-basis: 100%;
    }
    .bottom > .said:not(:has(span)) {
      position: absolute;
    }
    .sheet,
    .sheet[data-sheet="more"] {
      inset-inline: 8px;
      width: auto;
      max-height: calc(100dvh - 210px);
    }
  }
  @media (width >= 640px) and (height >= 520px) {
    .preview consensus-playground {
      max-height: calc(${PREVIEW_HEIGHT}px / var(--scale));
      margin-bottom: calc(${PREVIEW_HEIGHT}px * (1 - 1 / var(--scale)));
      scale: var(--scale);
      transform-origin: top;
    }
  }
  /* A phone in landscape keeps both columns, and shrinks the preview until its caption and buttons are in view. */
  @media (width >= 640px) and (height < 520px) {
    .middle {
      display: grid;
      grid-template-columns: minmax(0, 3fr) minmax(280px, 2fr);
      column-gap: 12px;
    }
    .middle > * {
      overflow: hidden auto;
    }
    .preview consensus-playground {
      max-height: max(240px, 100dvh - 146px);
    }
    .words {
      padding-top: 3px;
    }
  }
  @media (width < 560px) {
    /* The heading gives its room to the shortcut, and still names the dialog. */
    h2 {
      display: none;
    }
    .top {
      padding-left: 12px;
    }
    .top .plain {
      line-height: 1.2;
      text-align: right;
    }
  }
  /* Two fixed bars would leave the form a single line, so the whole dialog scrolls. The outputs move to the top,
     because the focus starts there. */
  @media ${unsafeCSS(CRAMPED)} {
    dialog[open] {
      grid-template-areas: "title top close" "bottom bottom bottom" "middle middle middle";
      grid-template-rows: repeat(3, max-content);
      overflow-y: auto;
    }
    .top {
      height: auto;
      padding-block: 6px;
    }
    .middle {
      padding-top: 12px;
      overflow: visible;
    }
    .bottom {
      border-bottom: 1px solid var(--line);
    }
    .sheet,
    .sheet[data-sheet="more"] {
      position: static;
      flex: 1 0 100%;
      min-width: 0;
      max-height: calc(100dvh - 40px);
      padding: 12px;
      box-shadow: none;
    }
    .sheet playground-picture {
      --picture-height: 160px;
    }
    .sheet > .switch button {
      white-space: normal;
    }
  }
`;
