// The styles of <consensus-playground> itself, which apply before its figure has loaded. They are a plain string, so
// that the element doesn't need Lit. The figure's styles are in styles.js.

import { FAILURE_STYLES } from "./failure-notice.js";
import { UNLOADED_NOTE } from "./printing.js";

/** The element fills its container even when centred. Otherwise its width would change with every caption. */
export const ELEMENT_STYLES = `
  :host {
    display: block;
    position: relative;
    box-sizing: border-box;
    width: -moz-available;
    width: -webkit-fill-available;
    color: inherit;
    contain: style;
    column-rule-color: var(--consensus-background, Canvas); /* read by theme.js */
  }
  /* The placeholder while the figure is loading. */
  slot {
    display: block;
    box-sizing: border-box;
    height: 100%;
    padding: 12px;
    border: 1px solid #8884;
    border-radius: 12px;
  }
  :host([hidden]) {
    display: none;
  }
  @media print {
    :host {
      height: auto !important;
      break-inside: avoid;
    }
    slot::before {
      content: "${UNLOADED_NOTE}";
      display: block;
    }
    slot:has(~ .failure) {
      visibility: hidden;
    }
  }
  ${FAILURE_STYLES}`;
