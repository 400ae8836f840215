// Rearranges the sandbox to fit beside the editor: the cluster and its timeline on top, and the logs and tabs
// below. The container queries refer to the whole page, so a phone keeps the sandbox's own stacked layout.

import { css } from "../ui/element.js";

export const clusterStyles = css`
  :host { height: 100%; min-width: 0; min-height: 0; }
  :host .sandbox { --margin: 0px; }
  :host .sandbox .label { width: auto; }
  @container (width >= 900px) or ((width >= 760px) and (orientation: landscape)) {
    :host .sandbox { gap: 0 22px; grid-template: "tools tools tools" auto "head head setup" auto "stage stage stage" minmax(220px, 1fr) "time time time" auto "logs tabs tabs" minmax(128px, auto) "play tabs tabs" auto / minmax(0, 1fr) minmax(0, calc(50% - 200px)) 168px; }
    :host .sandbox .side { display: contents; --s2: var(--s1); --max-row: 26px; }
    :host .sandbox playground-headline { grid-area: head; --s3: calc(var(--s1) + 3px); --headline-lines: 2; margin-top: 10px; }
    :host .sandbox .setup { margin-top: 10px; font-size: var(--s1); }
    :host .sandbox .segments { height: 34px; padding: 2px; }
    :host .sandbox .segments > * { width: 30px; height: 30px; line-height: 28px; }
    :host .sandbox .cluster { margin-top: 0; }
    :host .sandbox playground-log-grid { grid-area: logs; }
    :host .sandbox .side > .tabs { grid-area: tabs; contain: size; margin-bottom: 10px; }
    :host .sandbox playground-playback { --button: 44px; padding: 6px 0 4px; }
    :host .sandbox[data-expanded] { grid-template-areas: "tools tools tools" "head head setup" "stage stage stage" "time time time" "tabs tabs tabs" "play play play"; grid-template-rows: auto auto minmax(200px, 1fr) auto minmax(0, 1fr) auto; }
    :host .sandbox[data-expanded] .time { display: none; }
  }
  @container (width < 1240px) and ((width >= 900px) or ((width >= 760px) and (orientation: landscape))) {
    :host .sandbox { column-gap: 16px; grid-template-areas: "tools tools tools" "head head setup" "stage stage stage" "time time time" "logs tabs tabs" "play play play"; grid-template-columns: minmax(0, 1fr) minmax(0, calc(56% - 112px)) 96px; }
    :host .sandbox .label { display: none; }
    :host .sandbox .side > .tabs { margin-bottom: 0; }
  }
`;
