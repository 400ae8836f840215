// Finds text that a user can't read in full, including the labels of controls. It may scroll inside a panel that shows that it scrolls, but
// nothing may cut it off, and the panel itself must be on screen.

/**
 * Lists any text on a page that the user can't reach, or wouldn't know about.
 * @param {import("@playwright/test").Page} page
 * @param {string} [ignored] a selector for a part to leave out
 */
export const clippedTexts = (page, ignored = ":not(*)") => page.evaluate(findClippedTexts, ignored);

/** Runs in the page. */
function findClippedTexts(ignored) {
  /** Rounding and line boxes may overlap an edge by this many pixels. */
  const TOLERANCE = 3;
  /** A scrolling panel must be able to show a line of text, in pixels. */
  const MIN_PANEL = 24;
  const AXES = [
    { from: "left", to: "right", overflow: "overflowX", scrolled: "scrollLeft" },
    { from: "top", to: "bottom", overflow: "overflowY", scrolled: "scrollTop" },
  ];

  const parentOf = (node) => node.assignedSlot ?? node.parentElement ?? node.getRootNode().host;
  const ancestorsOf = (node) => (parentOf(node) ? [parentOf(node), ...ancestorsOf(parentOf(node))] : []);
  const textsIn = (node) =>
    node.nodeType === Node.TEXT_NODE
      ? [node]
      : [...(node.shadowRoot?.childNodes ?? []), ...node.childNodes].flatMap(textsIn);
  const isWithin = (inner, outer, { from, to }) =>
    inner[from] >= outer[from] - TOLERANCE && inner[to] <= outer[to] + TOLERANCE;

  /**
   * A scrollbar doesn't count, because phones hide it. A panel needs the shadow of `scrolling` in ui/styles.js. Cards that
   * snap show part of the next one, and code and logs are expected to go on.
   */
  function looksScrollable(element, { to }) {
    const { backgroundAttachment, scrollSnapType } = getComputedStyle(element);
    if (scrollSnapType !== "none" || element.matches(".cm-scroller, .logs")) return true;
    return to === "bottom" && backgroundAttachment.includes("local");
  }

  /** Follows a text outwards through the elements that clip it. From a scrolling panel on, the panel must fit instead. */
  function isReachable(textBox, clippers, axis) {
    let box = textBox;
    for (const element of clippers) {
      const frame = element.getBoundingClientRect();
      const overflow = getComputedStyle(element)[axis.overflow];
      if (overflow === "visible" || isWithin(box, frame, axis)) continue;

      const scrolls = ["auto", "scroll"].includes(overflow) && frame[axis.to] - frame[axis.from] >= MIN_PANEL;
      const isBeforeStart = box[axis.from] + element[axis.scrolled] < frame[axis.from] - TOLERANCE;
      const isPastEnd = box[axis.to] > frame[axis.to] + TOLERANCE;
      if (!scrolls || isBeforeStart || (isPastEnd && !looksScrollable(element, axis))) return false;
      box = frame;
    }
    return isWithin(box, new DOMRect(0, 0, innerWidth, innerHeight), axis);
  }

  /** An absolutely positioned box escapes from the elements between it and its containing block. */
  function containersOf(ancestors) {
    let isEscaping = false;
    return ancestors.filter((element) => {
      const { position } = getComputedStyle(element);
      if (isEscaping && position === "static") return false;
      isEscaping = position === "absolute";
      return true;
    });
  }

  function isClipped(text) {
    const range = document.createRange();
    range.selectNode(text);
    const box = range.getBoundingClientRect();
    const ancestors = ancestorsOf(text);
    // The content of a folded box has a size although it isn't shown.
    const isHidden = (element) =>
      element.matches(`.sr, details:not([open]) > :not(summary), ${ignored}`) ||
      getComputedStyle(element).visibility === "hidden";
    if (box.width === 0 || ancestors.some(isHidden)) return false;

    // Below a phone's logs, an event may end in an ellipsis, because the Events tab has all of it.
    const isAbridged = (element) =>
      element.matches(".moment > *") && getComputedStyle(element).textOverflow === "ellipsis";
    if (ancestors.some(isAbridged)) return false;

    const clips = (element) =>
      !["contents", "inline"].includes(getComputedStyle(element).display) &&
      getComputedStyle(element).overflow !== "visible";
    const clippers = containersOf(ancestors).filter(clips);
    // A box without a width hides a label on purpose, and leaves it to screen readers.
    if (clippers.some((element) => element.getBoundingClientRect().width <= 1)) return false;

    return !AXES.every((axis) => isReachable(box, clippers, axis));
  }

  return textsIn(document.body)
    .filter((text) => text.data.trim() && isClipped(text))
    .map((text) => text.data.trim().slice(0, 50));
}
