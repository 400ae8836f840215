// The layouts of the screens that have the sheet of rules. It has the same place beside the opening run and beside a
// story, so striking out a line doesn't move it.

import { css } from "../../ui/element.js";

export const sheetScreenStyles = css`
  :host(:not([sheet])) > playground-sheet {
    display: none;
  }
  :host([sheet]) > playground-sheet {
    grid-area: sheet;
    z-index: 1;
  }

  :host([sheet]:is([screen="rules"], [screen="rule story"])) {
    --sheet-width: clamp(890px, 70vw, 1180px);
    --beside-sheet: clamp(124px, 19vh, 168px);
    grid-template:
      "bar bar" auto
      "words sheet" var(--beside-sheet)
      "stage sheet" minmax(0, 1fr)
      "acts run" 68px
      / minmax(0, 1fr) var(--sheet-width);
  }
  :host(:is([screen="rules"], [screen="rule story"])) > playground-sheet {
    --row: clamp(24px, 4vh - 2px, 34px);
    --air: clamp(2px, 1.6vh - 8.5px, 6px);
    --sheet-gap: clamp(7px, 2vh - 6px, 14px);
    --sheet-type: clamp(13px, 0.96vw, 15px);
    margin-right: 18px;
    padding: 0 16px 4px 0;
  }
  :host([screen="rules"]) main.sandboxed {
    grid-area: 2 / 1 / -1 / -1;
  }
  :host([screen="rule story"]) main > .picture {
    margin: 0 12px 8px 22px;
  }
  :host([screen="rule story"]) .steps {
    padding-left: 0;
  }
  /* The causes cover part of the sheet, so that the picture that they explain stays in view. */
  :host([sheet]) > playground-why {
    grid-area: sheet;
    z-index: 2;
    align-self: stretch;
    width: calc((100% - 34px) / 3);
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
  :host([screen="sheet"]) > .rules-head {
    grid-area: words;
    min-height: 0;
    padding: 4px clamp(16px, 3vw, 34px) 8px;
  }
`;
