// The visible range of the timeline, which follows the cursor. A new run starts zoomed in so that it fills
// the width.

/** Where the cursor stays while the view scrolls with it, as a fraction of the width. */
const CURSOR_ANCHOR = 0.93;
/** The initial zoom factor for a new run. */
const INITIAL_ZOOM = 4;
/** The factor by which the view zooms out when the cursor reaches the edge. */
const GROWTH_FACTOR = 1.5;

export class Viewport {
  /**
   * @param {number} span how much to show of a long run, in microseconds or in steps
   * @param {number} minSpan the minimum span
   * @param {number} maxSpan the maximum span
   */
  constructor(span, minSpan, maxSpan) {
    this.from = 0;
    this.span = Math.max(minSpan, span / INITIAL_ZOOM);
    this.minSpan = minSpan;
    this.maxSpan = maxSpan;
    /**
     * The span that the view grows to as the run gets longer. Null once the user has zoomed.
     * @type {number | null}
     */
    this.whole = span;
  }

  /**
   * Returns a viewport that shows all of a run that won't grow.
   * @param {number} length
   * @param {number} minLength
   */
  static fitting(length, minLength) {
    const span = Math.max(minLength, length * 1.08);
    return Object.assign(new Viewport(span, minLength / 10, span), { span, whole: null });
  }

  get to() {
    return this.from + this.span;
  }

  /**
   * Moves just enough to keep the cursor visible.
   * @param {number} at
   */
  follow(at) {
    if (this.whole && this.from === 0)
      while (this.span < this.whole && at > this.span * CURSOR_ANCHOR)
        this.span = Math.min(this.whole, this.span * GROWTH_FACTOR);

    if (at > this.from + this.span * CURSOR_ANCHOR) this.from = at - this.span * CURSOR_ANCHOR;
    if (at < this.from) this.from = Math.max(0, at - this.span * (1 - CURSOR_ANCHOR));
  }

  /**
   * @param {number} factor values above 1 zoom out
   * @param {number} at the point that stays fixed
   */
  zoom(factor, at) {
    const span = Math.max(this.minSpan, Math.min(this.maxSpan, this.span * factor));
    const share = Math.max(0, Math.min(1, (at - this.from) / this.span));
    this.from = Math.max(0, at - share * span);
    this.span = span;
    this.whole = null;
  }

  /** @param {number} share a fraction of the width; positive values pan to the right */
  pan(share) {
    this.from = Math.max(0, this.from + share * this.span);
  }
}
