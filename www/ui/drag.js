// Tracks a drag on an element, from press to release.

/** A touch that has moved this many pixels sideways is a drag rather than a scroll. */
const SIDEWAYS_THRESHOLD = 6;

/** Cancels the previous drag. */
let previousDrag = new AbortController();

/**
 * Follows the pointer until it is released or cancelled. Users also touch the screen to scroll or to stop
 * scrolling, so a touch only counts once it moves sideways or the browser reports a click.
 * @param {PointerEvent} press
 * @param {(event: MouseEvent) => void} follow
 */
export function drag(press, follow) {
  if (press.button !== 0) return;

  previousDrag.abort();
  if (!press.isPrimary) return; // a second finger makes a pinch

  previousDrag = new AbortController();
  const { signal } = previousDrag;

  const element = /** @type {HTMLElement} */ (press.currentTarget);
  let isDrag = press.pointerType !== "touch";
  /** @param {PointerEvent} event */
  const onMove = (event) => {
    const [x, y] = [event.clientX - press.clientX, event.clientY - press.clientY].map(Math.abs);
    isDrag ||= x > Math.max(y, SIDEWAYS_THRESHOLD);
    if (isDrag) follow(event);
  };

  element.setPointerCapture(press.pointerId);
  element.addEventListener("pointermove", onMove, { signal });
  for (const name of ["pointerup", "pointercancel"])
    element.addEventListener(name, () => element.removeEventListener("pointermove", onMove), { signal });

  if (isDrag) follow(press);
  else element.addEventListener("click", follow, { signal });
}
