// One legend for several log grids that are side by side. It explains the marks of all the grids in its parent element.

import { BaseElement, css, define, unsafeCSS } from "../../ui/element.js";
import { base, scrolling } from "../../ui/styles.js";
import { ENTRY_CSS } from "../draw/entry.js";
import { footerStyles, renderLegend } from "./footer.js";
import { mergedLegend } from "./legend-items.js";

const styles = css`
  :host {
    display: block;
    height: calc(2 * (1.2 * var(--s1) + 3px));
    ${scrolling}
  }
`;

export class SharedLegend extends BaseElement {
  static styles = [base, unsafeCSS(ENTRY_CSS), footerStyles, styles];

  connectedCallback() {
    super.connectedCallback();
    // It may scroll, but has nothing for a screen reader or the keyboard.
    Object.assign(this, { ariaHidden: "true", tabIndex: -1 });
    this.listening = new AbortController();
    this.parentElement?.addEventListener("drawn", () => this.requestUpdate(), this.listening);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.listening?.abort();
  }

  render() {
    const grids = [...(this.parentElement?.querySelectorAll("playground-log-grid") ?? [])];
    return renderLegend(mergedLegend(grids.map(({ shown }) => shown?.grid.legend ?? [])));
  }
}

define("playground-shared-legend", SharedLegend);
