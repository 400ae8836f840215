// The sandbox's size classes. Nothing but the size of its container chooses between them.

/**
 * `tall`: the cluster beside a column of the logs and the panel. `wide`: the cluster between the two. `short`: all
 * three side by side with fewer controls, as on a phone in landscape. `stack`: one column, as on a phone or a
 * tablet in portrait.
 * `beside` has the logs under the cluster, to fit next to Write your own's code. `sheet` leaves the place of the
 * toolbar and the tabs to the sheet of rules.
 * @typedef {"tall" | "wide" | "short" | "stack" | "beside" | "sheet"} Size
 */

/** @typedef {{ width: number, height: number }} Box */

/** In a lower stack, the long tabs take the place of the ring. In pixels. */
export const TALL_STACK = 760;

/**
 * @param {Box} container its size in CSS pixels
 * @returns {Size}
 */
export function sizeOf({ width, height }) {
  // A small phone in landscape and a laptop at 200 % zoom are narrow too, but have no height for a stack.
  if (height < 480 && width >= 560) return "short";
  if (width < 760 || (width < 900 && height >= width)) return "stack";
  if (width >= 900 && height >= Math.min(720, width * (2 / 3))) return "tall";
  return width < 1000 ? "short" : "wide";
}

/**
 * True if only the main actions fit on screen, and the others are in the time bar's menu.
 * @param {Size} size
 */
export function isCompact(size) {
  return size === "short" || size === "stack";
}
