// The sandbox's layout. It responds to the size of the page or figure that contains it. With less than about
// 760 pixels, everything is stacked with the controls at the bottom, and the tabs open as a sheet over the logs.

import { css } from "../ui/element.js";

export const sandboxStyles = css`
  .sandbox {
    --margin: clamp(16px, 2.4cqw, 34px);
    box-sizing: border-box;
    height: 100%;
    min-height: 0;
    padding: 0 var(--margin);
    display: grid;
    gap: 0 clamp(20px, 3cqw, 44px);
    grid-template: "setup tools" auto "side stage" minmax(0, 1fr) "side time" auto "play time" auto / clamp(
        min(420px, 44cqw),
        38cqw,
        640px
      ) minmax(0, 1fr);
  }
  .sandbox > * {
    min-width: 0;
  }
  /* The browser reuses what it has painted of a stacking context, for as long as nothing in it changes. */
  .sandbox :is(.setup, playground-headline, playground-log-grid, playground-feed, playground-overview) {
    isolation: isolate;
  }
  .sandbox .setup {
    grid-area: setup;
    align-self: start;
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .sandbox .label {
    margin-left: auto;
    color: var(--dim);
  }
  .segments {
    display: flex;
    align-items: center;
    height: 40px;
    padding: 3px;
    border-radius: 12px;
    background: var(--press);
  }
  .segments > * {
    height: 34px;
    min-height: 0;
    padding: 0 11px;
    border: 1px solid transparent;
    border-radius: 9px;
    background: none;
    color: var(--dim);
    white-space: nowrap;
  }
  .segments > :is([aria-pressed="true"], output),
  .segments > [aria-pressed="true"]:hover:enabled {
    border-color: var(--edge);
    background: var(--raised);
    color: var(--ink);
    font-weight: 650;
  }
  .segments > button:hover {
    color: var(--ink);
  }
  .segments > [aria-disabled="true"] {
    opacity: 0.4;
    cursor: default;
  }
  .size > * {
    width: 34px;
    padding: 0;
    text-align: center;
  }
  .size output {
    line-height: 32px;
  }
  .sandbox playground-toolbar {
    grid-area: tools;
  }
  .sandbox playground-playback {
    grid-area: play;
    padding-top: 10px;
  }
  .sandbox playground-playback .plain {
    min-height: 28px;
    color: var(--ink);
  }
  .sandbox .all-events {
    display: none;
  }

  .sandbox .cluster {
    grid-area: stage;
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    min-height: 0;
    margin-top: 8px;
  }
  .sandbox playground-stage {
    grid-area: 1 / 1;
    min-height: 0;
  }
  .sandbox .marks {
    position: absolute;
    inset: 0 22% auto;
    padding: 0;
    z-index: 2;
  }
  .sandbox .notice {
    position: static;
    margin: 0 auto;
    max-width: 560px;
  }
  .sandbox .checks {
    display: flex;
    justify-content: end;
    gap: 16px;
    font-size: var(--s1);
    color: var(--dim);
  }
  .sandbox .checks button {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 24px;
  }
  .sandbox .checks .red {
    color: var(--red);
    font-weight: 650;
  }
  .sandbox .time {
    grid-area: time;
    align-self: end;
    padding-bottom: 8px;
  }

  .sandbox .side {
    grid-area: side;
    display: flex;
    flex-direction: column;
    gap: 8px;
    min-height: 0;
    margin: 14px -6px 0;
    padding: 0 6px;
    overflow: hidden auto;
  }
  .sandbox .side > * {
    flex: none;
  }
  .sandbox .side > playground-story {
    --edge-room: 0;
    --s4: var(--s3);
    width: auto;
    min-height: 0;
    padding: 0;
    grid-template-rows: auto auto;
  }
  .sandbox .side > .tabs {
    flex: 1 0 150px;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
    outline: none;
  }
  .sandbox .tabs > * {
    grid-area: 1 / 1;
    min-height: 0;
  }
  .sandbox .tabs > playground-why {
    position: relative;
    padding: 0;
    border-top: 8px solid var(--ground);
  }
  .sandbox [slot="actions"] {
    display: flex;
    align-items: center;
    gap: 4px;
    min-height: 36px;
    padding: 0 0 0 8px;
    border: 0;
    background: none;
  }
  .sandbox [slot="actions"]:hover:enabled {
    background: none;
  }
  .sandbox .expand {
    color: var(--dim);
  }
  .sandbox playground-feed {
    flex: 1 1 0;
    min-height: 56px;
  }
  .sandbox playground-step-card {
    flex: 0 1 auto;
  }
  .sandbox[data-expanded] playground-log-grid {
    display: none;
  }

  @container (width < 1240px) {
    .sandbox .setup {
      font-size: var(--s1);
    }
    .segments > * {
      padding: 0 7px;
    }
    .size > * {
      width: 28px;
      padding: 0;
    }
  }
  @container (height < 860px) and (width >= 760px) {
    .sandbox .side {
      --s2: var(--s1);
      --max-row: 26px;
      --headline-lines: 2;
      gap: 4px;
      margin-top: 8px;
    }
    .sandbox playground-step-card {
      --card-gap: 4px;
      --row-gap: 0px;
      --card-leading: 1.22;
    }
    .sandbox playground-playback {
      --button: 44px;
      padding-top: 6px;
    }
  }
  @container (height < 860px) and (760px <= width < 1240px) {
    .sandbox .side {
      --headline-lines: 3;
    }
  }
  /* A step's card needs the headline's room, and on a low screen that of the bars above it too. */
  @container (height < 960px) {
    .sandbox[data-card-in] playground-headline:not([data-captioned]) {
      display: none;
    }
  }
  @container (height < 700px) and (width >= 760px) {
    .sandbox[data-crowded] .side {
      --max-row: 19px;
    }
    .sandbox[data-explaining] :is(.setup, playground-headline) {
      display: none;
    }
    .sandbox[data-explaining] .side {
      grid-row-start: setup;
      margin-top: 0;
    }
    .sandbox .side > .tabs {
      flex-basis: 100px;
    }
    .sandbox[data-tab="events"]:not([data-card-in])
      .side:has(playground-feed[data-explaining])
      :is(playground-log-grid, .experiments) {
      display: none;
    }
    .sandbox[data-card-in] {
      --bar-above-card: none;
    }
    .sandbox[data-card-in] .setup,
    .sandbox:is([data-card-in="hand"], [data-tab="rules"]) playground-log-grid {
      display: none;
    }
    .sandbox[data-card-in] .side {
      --max-row: 20px;
      grid-row-start: setup;
      margin-top: 0;
    }
  }
  /* The longest cards fill the column of a low screen, so the logs move below the cluster, in the timeline's place. */
  @container (height < 700px) and (width >= 900px) {
    .sandbox[data-stepping] {
      grid-template-areas: "head tools" "head stage" "experiment stage" "side stage" "side time" "play time";
      grid-template-rows: auto auto auto minmax(0, 1fr) auto auto;
      & .side {
        display: contents;
      }
      & .side > playground-headline {
        display: block;
        grid-area: head;
      }
      & .experiment {
        grid-area: experiment;
        margin-bottom: 4px;
      }
      & .tabs {
        grid-area: side;
      }
      & playground-log-grid {
        grid-area: time;
        min-width: 0;
        margin-bottom: 6px;
      }
      & .time {
        display: none;
      }
    }
  }
  @container (width < 1080px) {
    .sandbox .label {
      width: 0;
      overflow: hidden;
    }
  }
  @container (width < 760px) or ((width < 900px) and (orientation: portrait)) {
    .sandbox {
      --margin: 12px;
      position: relative;
      overflow: hidden auto;
      grid-template: "setup" auto "stage" minmax(240px, 1fr) "side" max-content "time" max-content "tools" max-content "play" max-content / minmax(
          0,
          1fr
        );
    }
    .segments {
      height: 34px;
      padding: 2px;
    }
    .segments > * {
      height: 30px;
    }
    .size output {
      line-height: 28px;
    }
    .sandbox .cluster {
      margin: 4px 0;
    }
    .sandbox .side {
      gap: 2px;
      margin-top: 0;
      overflow: visible;
    }
    .sandbox .side > .tabs {
      display: none;
    }
    .sandbox[data-expanded] .side > .tabs {
      display: grid;
      flex-basis: max(280px, 38cqh);
    }
    .sandbox[data-expanded] .time {
      display: none;
    }
    .sandbox[data-card-in] .side > .tabs {
      --bar-above-card: none;
      display: grid;
      flex-basis: max(300px, 45cqh);
    }
    .sandbox[data-card-in] :is(playground-log-grid, .time, .all-events) {
      display: none;
    }
    .sandbox playground-step-card {
      --card-gap: 4px;
      --row-gap: 0px;
      --card-leading: 1.22;
    }
    .sandbox .marks {
      inset-inline: 0;
    }
    .sandbox .all-events {
      display: block;
    }
    .sandbox .expand,
    .sandbox .checks button:not(.red) {
      display: none;
    }
    .sandbox .side {
      --s2: var(--s1);
      --max-row: 25px;
    }
    .sandbox .time {
      padding-bottom: 2px;
    }
    .sandbox playground-toolbar {
      position: sticky;
      bottom: 76px;
      z-index: 3;
      padding-top: 4px;
      background: var(--ground);
    }
    .sandbox playground-playback {
      --button: 42px;
      --under: 28px;
      position: sticky;
      bottom: 0;
      z-index: 3;
      padding-top: 6px;
      background: var(--ground);
    }
  }
  /* In an article's column, the controls come right after the cluster, so that the two are always in view together. */
  @container (520px <= width < 760px) {
    .frame > .sandbox {
      grid-template: "setup" auto "tools" max-content "stage" minmax(240px, 1fr) "play" max-content "side" max-content "time" max-content / minmax(
          0,
          1fr
        );
    }
    .frame > .sandbox :is(playground-toolbar, playground-playback) {
      position: static;
    }
  }
  @container (width >= 760px) and (height < 520px) {
    .sandbox {
      min-height: 520px;
    }
  }
`;
