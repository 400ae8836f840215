// Scrolls the log grid through logs that are too long to show at once. It moves by whole columns, so it chooses which
// indexes are drawn instead of using the browser's scrolling.

import { startAfterOpening, tailStart } from "./folds.js";

/** @import { Column } from "./folds.js" */
/** @import { LogGrid } from "./grid.js" */

/** How far a wheel or touchpad has to scroll sideways to move by one column, in pixels. */
const WHEEL_STEP = 40;

export class LogScroller {
  /**
   * The first index in view, or null to follow the text on screen and the end of the logs.
   * @type {number | null}
   */
  start = null;
  /** The sideways scrolling that hasn't added up to a column yet, in pixels. */
  wheelRemainder = 0;

  /** @param {LogGrid} host */
  constructor(host) {
    this.host = host;
  }

  /** Goes back to following the text on screen and the end of the logs. */
  reset() {
    this.start = null;
  }

  /**
   * Scrolls to the entries in a fold.
   * @param {Column} fold
   */
  openFold(fold) {
    const room = this.host.shown?.grid.columns.length ?? 0;
    const start = startAfterOpening(fold, this.host.frame?.log.last ?? 0, room);
    // Pinned entries can push the end of the logs into a fold, and then only scrolling shows it.
    return this.scrollTo(start ?? (this.start === null ? fold.from : null));
  }

  /**
   * Scrolls all rows together. If that removes the focused button, the focus moves to another one.
   * @param {number | null} start
   */
  async scrollTo(start) {
    const hadFocus = this.host.renderRoot.activeElement !== null;
    this.start = start;
    this.host.requestUpdate();
    await this.host.updateComplete;

    if (!hadFocus || this.host.renderRoot.activeElement) return;
    /** @type {HTMLElement | null} */ (this.host.renderRoot.querySelector("input, th button"))?.focus();
  }

  /** @param {WheelEvent} event */
  onWheel(event) {
    const room = this.host.shown?.grid.columns.length ?? 0;
    const last = this.host.frame?.log.last ?? 0;
    const isSideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
    if (!isSideways || last <= room) return;

    event.preventDefault();
    this.wheelRemainder += event.deltaX || event.deltaY;
    const steps = Math.trunc(this.wheelRemainder / WHEEL_STEP);
    this.wheelRemainder -= steps * WHEEL_STEP;
    if (steps === 0) return;

    const end = tailStart(last, room);
    const start = Math.max(1, Math.min(this.start ?? end, end) + steps);
    this.scrollTo(start < end ? start : null);
  }
}
