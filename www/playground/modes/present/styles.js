// Styles for presentation mode: larger type, with the whole page scaled to fit the screen.

import { sizeRules } from "../../../ui/colour.js";
import { css, unsafeCSS } from "../../../ui/element.js";

const sizes = css`
  :host([present]) { ${unsafeCSS(sizeRules("hall"))} }
  :host([present]) .sandbox { ${unsafeCSS(sizeRules("small"))} }
`;

const layout = css`
  /* tan(atan2(a, b)) is the only way to divide two lengths that works in every browser. */
  :host([present]) {
    position: fixed;
    inset: 0;
    height: auto;
    font-size: var(--s2);
    zoom: max(1, min(tan(atan2(100vh, 720px)), tan(atan2(100vw, 960px))));
  }
  :host([present]) :is(.tools, .why, .run) {
    display: none;
  }
  :host([present]) .mark {
    padding-top: 12px;
  }
  :host([present]) header {
    position: absolute;
    inset: 0 0 auto;
    z-index: 2;
    height: 48px;
    background: var(--ground);
  }
  :host([present]) .sandbox {
    padding-top: 48px;
    font-size: var(--s2);
  }
  :host([still]) {
    cursor: none;
  }
  :host([still]) header:not(:has(:focus-visible, :popover-open)) {
    opacity: 0;
    pointer-events: none;
  }
  .qr {
    width: 100%;
    height: 100%;
    padding: 24px;
    box-sizing: border-box;
  }
  .blank {
    position: fixed;
    inset: 0;
    z-index: 9;
    background: #000;
    cursor: none;
  }
`;

export const presentationStyles = css`${sizes}${layout}`;
