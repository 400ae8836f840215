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
  .placeholder {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  :host > .placeholder,
  .placeholder:has(.pictured, .failure) {
    height: 100%;
  }
  :host > .placeholder {
    overflow: hidden;
    border-radius: 12px;
    outline: 1px solid #8884;
    outline-offset: -1px;
  }
  slot {
    display: block;
    position: relative;
    max-height: 60%;
    padding: 12px;
    overflow: hidden;
  }
  .pictured {
    flex: auto;
    max-height: none;
    padding: 0;
  }
  .pictured + .failure {
    margin-block: 12px;
  }
  @media screen {
    .pictured::slotted(:is(img, a)) {
      position: absolute;
      inset: 0;
      width: 100% !important;
      height: 100% !important;
      margin: 0 !important;
      padding: 0 !important;
      object-fit: contain;
      object-position: top;
    }
  }
  :host([hidden]) {
    display: none;
  }
  @media print {
    :host {
      height: auto !important;
      break-inside: avoid;
    }
    :host > .placeholder slot:only-child::before {
      content: "${UNLOADED_NOTE}";
      display: block;
    }
  }
  ${FAILURE_STYLES}`;
