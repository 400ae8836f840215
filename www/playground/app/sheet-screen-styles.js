// The layouts of the screens that have the sheet of rules.

import { css } from "../../ui/element.js";

export const sheetScreenStyles = css`
  :host(:not([sheet])) > playground-sheet {
    display: none;
  }
  :host([sheet]) > playground-sheet {
    grid-area: sheet;
    z-index: 1;
  }

  @media (pointer: fine), (width >= 1240px) {
    playground-sheet {
      --row: clamp(24px, 4vh - 2px, 34px);
      --air: clamp(2px, 1.6vh - 8.5px, 6px);
      --sheet-gap: clamp(7px, 2vh - 6px, 14px);
    }
  }

  :host([screen="rules"]) {
    --sheet-width: clamp(890px, 70vw, 1180px);
    --beside-sheet: clamp(140px, 19vh, 168px);
    grid-template: "bar bar" auto "stage sheet" minmax(0, 1fr) "acts run" 68px / minmax(0, 1fr) auto;
  }
  playground-sheet[columns="2"],
  main:has(~ playground-sheet[columns="2"]) {
    --sheet-width: clamp(680px, 53vw, 860px);
  }
  :host([screen="rules"]) > playground-sheet {
    --sheet-type: clamp(13px, 0.96vw, 15px);
    width: calc(var(--sheet-width) - 18px);
    margin-right: 18px;
    padding: 0 16px 4px 0;
  }
  :host([screen="rules"]) main.sandboxed {
    grid-area: 2 / 1 / -1 / -1;
  }
  /* The causes cover part of the sheet, so that the picture that they explain stays in view. */
  :host([sheet]) > playground-why {
    grid-area: sheet;
    z-index: 2;
    align-self: stretch;
    width: 300px;
    height: auto;
    margin-bottom: 8px;
    padding: 0 16px 12px;
    border: 1px solid var(--line);
    border-radius: 12px;
    box-shadow: 0 6px 20px rgb(0 0 0 / 16%);
  }

  :host([screen="sheet"]) {
    grid-template: "bar" auto "words" auto "sheet" minmax(0, 1fr) / minmax(0, 1fr);
  }
  :host([screen="sheet"]) > .notice {
    grid-area: sheet;
    z-index: 2;
    align-self: end;
  }
  :host([screen="sheet"]) > playground-sheet {
    padding: 0 clamp(12px, 3vw, 34px) 16px;
  }

  .printed-title {
    display: none;
  }
  @media print {
    /* A size container doesn't grow with its content, so the paper would stay blank. */
    :host {
      container-type: normal;
    }
    :host([sheet]) > :not(playground-sheet) {
      display: none !important;
    }
    :host([sheet]) > playground-sheet {
      width: auto;
      margin: 0;
      padding: 0;
    }
    .printed-title {
      display: block;
      margin-bottom: 6px;
    }
    .printed-title b {
      margin-right: 6px;
      font-size: var(--s3);
    }
  }
`;
