// Helpers for select elements and scrolling lists.

/**
 * Returns the selected value. If the user chose it with a pointer, this also blurs the list, because
 * otherwise the next arrow or digit key would change the selection.
 * @param {Event} event
 */
export function readSelection({ target }) {
  const list = /** @type {HTMLSelectElement} */ (target);
  if (!list.matches(":focus-visible")) list.blur();
  return list.value;
}

/**
 * Scrolls an element into view if necessary. This waits for the browser's layout instead of forcing one.
 * @param {Element} element
 * @param {Element} scroller
 */
export function bringIntoView(element, scroller) {
  const observer = new IntersectionObserver(
    ([entry]) => {
      observer.disconnect();

      const { top, bottom } = entry.boundingClientRect;
      const room = entry.rootBounds;
      if (room && element.isConnected && (bottom > room.bottom || top < room.top))
        scroller.scrollTop += top - room.top - room.height / 2;
    },
    { root: scroller },
  );
  observer.observe(element);
}
