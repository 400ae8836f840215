// Styles for a figure. `all: initial` blocks the host page's styles, except for visibility and pointer
// events. It doesn't reset the text direction, so that is set explicitly.

import { css } from "../ui/element.js";
import "../ui/font/fallback.js";

export const figureStyles = css`
  :host {
    all: initial;
    display: block;
    height: 100%;
    container-type: size;
    direction: ltr;
    visibility: inherit;
    pointer-events: inherit;
  }
  .figure {
    box-sizing: border-box;
    height: 100%;
    display: grid;
    grid-template: "words marks" auto "words stage" minmax(0, 1fr) "words intervals" auto "words time" auto / 41% minmax(
        0,
        1fr
      );
    position: relative;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--ground);
    color: var(--ink);
    font:
      var(--s2) / 1.4 Inter,
      -apple-system,
      "Segoe UI",
      Roboto,
      "Noto Sans",
      "Liberation Sans",
      "Narrowed DejaVu",
      system-ui,
      sans-serif;
    text-rendering: geometricPrecision;
    -webkit-text-size-adjust: 100%;
  }
  .figure:focus {
    outline: none;
  }
  .figure:focus-visible {
    outline: 2.5px solid var(--ink);
    outline-offset: -3px;
  }
  /* In portrait layouts, a question's answers replace the mini timeline so that the stage keeps its size. */
  @container (width < 520px) or ((width < 900px) and (orientation: portrait)) {
    .figure.staged {
      --edge-room: 16px;
      grid-template: "marks" auto "stage" minmax(0, 1fr) "intervals" auto "words" clamp(250px, 42%, 340px) / minmax(
          0,
          1fr
        );
    }
    .figure.staged playground-story:not([asks]) {
      padding-top: 58px;
    }
    .figure.staged playground-overview[compact] {
      grid-area: words;
      align-self: start;
    }
    .figure.staged playground-story[asks] ~ playground-overview[compact] {
      display: none;
    }
    .figure.staged playground-lanes {
      grid-area: stage;
      padding: 8px 16px 0;
    }
  }
  @container (width < 520px) and (height < 520px) {
    /* too short for the mini timeline */
    .figure.staged playground-story:not([asks]) {
      padding-top: 8px;
    }
    playground-overview[compact] {
      display: none;
    }
  }
  .figure.sandboxed {
    display: block;
    overflow: hidden auto;
  }
  .figure.alone {
    grid-template: "marks" auto "words" minmax(0, 1fr) "time" auto / minmax(0, 1fr);
  }
  playground-stage {
    grid-area: stage;
    min-height: 0;
    margin: 6px 4px 2px;
    touch-action: pan-y;
  }
  playground-log-grid {
    grid-area: intervals;
    margin: 0 16px;
  }
  playground-intervals {
    grid-area: intervals;
    margin: 0 16px;
  }
  @container (height < 440px) or ((height < 720px) and ((width < 520px) or (orientation: portrait))) {
    /* the stage needs the room */
    playground-intervals {
      display: none;
    }
  }
  playground-lanes {
    grid-area: stage-start / stage-start / time-end / time-end;
    padding: 8px 16px 12px 0;
  }
  playground-story {
    grid-area: words;
    --edge-room: 24px;
    --text-height: 62%;
  }
  playground-overview[compact] {
    grid-area: time;
    padding: 10px 16px 12px;
  }
  @container (height >= 520px) and ((width >= 900px) or (orientation: landscape)) {
    /* the timeline has labels */
    playground-overview[compact] {
      padding-bottom: 28px;
    }
  }
  .marks {
    grid-area: marks;
    padding: 6px 24px 0;
    font-size: var(--s1);
    color: var(--dim);
  }
  .origin {
    color: var(--dim);
    font-size: var(--s1);
  }
  .marks p {
    margin: 0;
    overflow-wrap: anywhere;
  }
  .marks .broken {
    overflow: hidden;
    color: var(--red);
    font-weight: 600;
    white-space: nowrap;
    text-overflow: ellipsis;
  }
  .figure[data-violated] {
    --ground: var(--red-ground);
  }
  .play {
    width: 24px;
    padding: 0;
    border: 0;
    background: none;
  }
  .play svg {
    display: block;
    width: 15px;
    fill: currentColor;
    stroke: currentColor;
    stroke-width: 1.4;
    stroke-linejoin: round;
  }
  @media print {
    :host {
      container-type: normal;
    }
    .figure {
      container-type: size;
      height: 420px;
    }
  } /* for a figure with no static image yet */
  .figure .notice {
    position: absolute;
    inset: 10px 12px auto;
    margin: 0 auto;
    max-width: 560px;
    z-index: 2;
  }
`;
