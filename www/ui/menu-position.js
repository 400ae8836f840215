// Chooses where a menu opens, so that it doesn't cover what it's about. All sizes are in pixels.

/** @typedef {{ left: number, top: number, right: number, bottom: number }} Edges */
/** @typedef {{ width: number, height: number }} Size */

/** The space between a menu and its anchor, and between a menu and the window's edges. */
const GAP = 4;
const MARGIN = 8;
/** A narrower menu would break most of its labels. */
const MIN_WIDTH = 140;

/**
 * Returns the greatest width at which a menu stays clear of its anchor.
 * @param {Edges} anchor
 * @param {number} height the menu's
 * @param {Size} room the window
 */
export function widthNextTo({ left, top, right, bottom }, height, room) {
  const beside = Math.max(left, room.width - right) - GAP - MARGIN;
  const fitsStacked = height <= Math.max(top, room.height - bottom) - GAP - MARGIN;
  return fitsStacked ? room.width - 2 * MARGIN : Math.max(MIN_WIDTH, beside);
}

/**
 * Returns the top left corner of a menu. It goes below a button and beside anything in a picture, or else on another
 * side. If no side has room, it covers as little of the anchor as it can.
 * @param {Size} menu
 * @param {Edges} anchor
 * @param {Size} room the window
 * @param {boolean} [prefersBeside]
 */
export function menuPosition({ width, height }, { left, top, right, bottom }, room, prefersBeside = false) {
  const stacked = [bottom + GAP, top - GAP - height].map((y) => ({ x: left, y }));
  const beside = [right + GAP, left - GAP - width].map((x) => ({ x, y: top }));
  const corners = (prefersBeside ? [...beside, ...stacked] : [...stacked, ...beside]).map(({ x, y }) => ({
    x: Math.max(MARGIN, Math.min(x, room.width - width - MARGIN)),
    y: Math.max(MARGIN, Math.min(y, room.height - height - MARGIN)),
  }));

  /** @param {{ x: number, y: number }} corner */
  const covered = ({ x, y }) =>
    Math.max(0, Math.min(right, x + width) - Math.max(left, x)) *
    Math.max(0, Math.min(bottom, y + height) - Math.max(top, y));
  return corners.reduce((best, corner) => (covered(corner) < covered(best) ? corner : best));
}
