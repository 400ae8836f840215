// The element that draws each client operation of a story as an interval, from its request to its response.

import { BaseElement, css, define, html, nothing } from "../../ui/element.js";
import { base } from "../../ui/styles.js";
import { draw, historyStyles } from "./history-drawing.js";
import { intervalsOf } from "./intervals-model.js";

/** @import { Frame } from "../../engine/types" */

/** The width of the column of client names, in pixels. */
const NAMES = 36;

const styles = css`
  :host {
    min-width: 0;
  }
  .names li {
    padding: 0 0 0 6px;
  }
  p {
    padding: 4px 0;
    color: var(--dim);
    font-size: var(--s1);
  }
`;

class Intervals extends BaseElement {
  static properties = {
    frame: { attribute: false },
    room: { attribute: false },
  };

  static styles = [
    base,
    historyStyles,
    styles,
    css`
      .names {
        width: ${NAMES}px;
      }
    `,
  ];

  measured = /** @type {Element} */ (this);

  constructor() {
    super();
    /** @type {Frame | null} */
    this.frame = null;
    this.room = 0;
  }

  measure() {
    this.room = this.clientWidth - NAMES - 1;
  }

  render() {
    const picture = this.frame && intervalsOf(this.frame);
    if (!picture) return nothing;

    const hasDots = picture.bars.some(({ effect }) => effect !== null);
    const key = hasDots
      ? "Each operation could take effect at its dot."
      : "Each bar runs from a request to its response.";
    return html`
      <p>${key}</p>
      ${draw(picture, this.room, null)}`;
  }
}

define("playground-intervals", Intervals);
