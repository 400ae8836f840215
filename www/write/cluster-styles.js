// Rearranges the sandbox to fit beside the editor: the cluster and its timeline on top, and the logs and tabs
// below. The container queries refer to the whole page, so a phone keeps the sandbox's own stacked layout.

import { css } from "../ui/element.js";

export const clusterStyles = css`
  :host {
    height: 100%;
    min-width: 0;
    min-height: 0;
  }
  :host .sandbox {
    --margin: 0px;
    --body: var(--s2);
  }
  :host .sandbox .label {
    width: auto;
  }
  :host .sandbox playground-headline {
    --s2: var(--s1);
    --s3: var(--body);
    --headline-lines: 2;
  }
  :host .sandbox playground-stage {
    border-radius: 12px;
  }
  :host .sandbox .time {
    position: relative;
  }
  :host([logless]) playground-log-grid {
    display: none;
  }
  :host .sandbox playground-step-card {
    margin-top: 8px;
  }
  button.others {
    position: absolute;
    bottom: 100%;
    min-height: 24px;
    color: var(--dim);
    font-size: var(--s1);
  }
  @container (width < 760px) or ((width < 900px) and (orientation: portrait)) {
    :host .sandbox {
      grid-template: "stage" minmax(240px, 1fr) "time" max-content "side" max-content "setup" max-content "tools" max-content "play" max-content / minmax(
          0,
          1fr
        );
    }
    :host .sandbox .cluster {
      grid-template-rows: minmax(0, 1fr) 20px;
      margin: 0;
    }
    :host .sandbox playground-headline {
      order: 1;
    }
    :host .sandbox playground-toolbar {
      position: static;
    }
    :host .sandbox playground-playback {
      --s3: var(--s2);
    }
  }
  @container (width >= 900px) or ((width >= 760px) and (orientation: landscape)) {
    :host .sandbox {
      gap: 0 20px;
      grid-template: "tools tools tools" auto "head head setup" auto "stage stage stage" minmax(
          var(--stage, 180px),
          1fr
        ) "time time time" auto "logs tabs tabs" minmax(104px, max-content) "play tabs tabs" auto / minmax(
          0,
          1fr
        ) minmax(0, calc(48% - 184px)) 164px;
    }
    :host .sandbox {
      overflow: hidden auto;
      scroll-padding-bottom: 80px;
      scrollbar-width: thin;
    }
    :host([crowded]) {
      --stage: 216px;
    }
    :host .sandbox .side {
      display: contents;
      --s2: var(--s1);
      --max-row: 26px;
    }
    :host .sandbox playground-headline {
      grid-area: head;
      margin-top: 10px;
    }
    :host .sandbox .setup {
      margin-top: 10px;
      font-size: var(--s1);
    }
    :host .sandbox .segments {
      height: 34px;
      padding: 2px;
    }
    :host .sandbox .segments > * {
      width: 30px;
      height: 30px;
      line-height: 28px;
    }
    :host .sandbox .cluster {
      margin-top: 0;
    }
    :host .sandbox .marks {
      inset-inline: 8%;
      font-size: var(--s1);
    }
    :host .sandbox playground-log-grid {
      grid-area: logs;
    }
    :host .sandbox .side > .tabs {
      grid-area: tabs;
      contain: size;
      margin: -8px 0 10px;
    }
    :host .sandbox playground-playback {
      position: sticky;
      bottom: 0;
      z-index: 3;
      background: var(--ground);
      --button: 44px;
      --s3: var(--body);
      padding: 6px 0 4px;
      font-size: var(--s1);
    }
    :host([logless]) .sandbox,
    :host .sandbox[data-expanded] {
      grid-template-areas: "tools tools tools" "head head setup" "stage stage stage" "time time time" "tabs tabs tabs" "play play play";
    }
    :host([logless]) .sandbox .side > .tabs {
      margin-bottom: 0;
    }
    :host .sandbox[data-expanded] {
      grid-template-rows: auto auto minmax(var(--stage, 180px), 1fr) auto minmax(0, 1fr) auto;
    }
  }
  @container (width < 1400px) and ((width >= 900px) or ((width >= 760px) and (orientation: landscape))) {
    :host .sandbox {
      column-gap: 14px;
      grid-template-areas: "tools tools tools" "head head setup" "stage stage stage" "time time time" "logs tabs tabs" "play play play";
      grid-template-columns: minmax(0, 1fr) minmax(0, calc(53% - 110px)) 96px;
    }
    :host .sandbox .label {
      display: none;
    }
    :host .sandbox .side > .tabs {
      margin-bottom: 0;
    }
    :host .sandbox playground-playback {
      --button: 38px;
      --under: 28px;
    }
  }
  /* On a low screen, the servers and their logs get the headline's room, and in a failing run the toolbar's too. */
  @container (height < 760px) and ((width >= 900px) or ((width >= 760px) and (orientation: landscape))) {
    :host .sandbox playground-headline,
    :host .sandbox .label {
      display: none;
    }
    :host .sandbox .setup {
      grid-area: stage;
      place-self: end start;
      z-index: 2;
      margin: 0;
    }
    :host {
      --stage: 160px;
    }
    :host .sandbox .cluster {
      margin-top: 4px;
    }
    :host([failing]) .sandbox :is(playground-toolbar, .setup) {
      display: none;
    }
    :host .sandbox .side {
      --max-row: 20px;
    }
    :host .sandbox .time {
      display: var(--timeline, block);
      padding-bottom: 0;
    }
    :host .sandbox playground-playback {
      --button: 36px;
      --under: 22px;
      padding: 4px 0 2px;
    }
    :host([crowded]) playground-overview {
      display: none;
    }
  }
  /* There, a step's card or an explanation needs a whole column, so the timeline makes way. */
  @container (height < 760px) and (width >= 1240px) {
    :host .sandbox:not([data-expanded]):is([data-card-in], [data-explaining]) {
      grid-template: "tools tools" auto "stage tabs" minmax(var(--stage), 1fr) "time tabs" auto "logs tabs" max-content "play play" auto / minmax(
          0,
          1fr
        ) minmax(0, 1fr);
      & .side > .tabs {
        margin: 0;
      }
      & :is(playground-overview, .setup) {
        display: none;
      }
      & button.others {
        position: static;
      }
    }
  }
  /* The logs and the tabs don't fit side by side, so they take turns, as on a phone. */
  @container (width < 1240px) and ((width >= 900px) or ((width >= 760px) and (orientation: landscape))) {
    :host(:not([logless])) .sandbox:not([data-expanded]) {
      grid-template-areas: "tools tools tools" "head head setup" "stage stage stage" "time time time" "logs logs logs" "play play play";
    }
    :host(:not([logless])) .sandbox:not([data-expanded]) .side > .tabs {
      display: none;
    }
    :host(:not([logless])) .sandbox .all-events {
      display: block;
    }
  }
`;
