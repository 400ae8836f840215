// Menu items that run a function when they are chosen.

/**
 * @param {string} label
 * @param {() => unknown} open
 * @param {string} [why] why the item is disabled; empty if it's enabled
 */
export function menuItem(label, open, why = "") {
  return { label, open, enabled: !why, why };
}

/**
 * Returns one of several alternatives.
 * @param {string} label
 * @param {boolean} checked
 * @param {() => unknown} open
 */
export function radioItem(label, checked, open) {
  return { ...menuItem(label, open), control: /** @type {const} */ ("radio"), checked };
}

/**
 * Returns a switch.
 * @param {string} label
 * @param {boolean} checked
 * @param {(checked: boolean) => unknown} set
 */
export function checkboxItem(label, checked, set) {
  return { ...menuItem(label, () => set(!checked)), control: /** @type {const} */ ("checkbox"), checked };
}

/**
 * @template T
 * @param {string} label
 * @param {T[]} more
 */
export function submenu(label, more) {
  return { label, enabled: true, why: "", more };
}

/**
 * Sets some items apart from the ones above them.
 * @template {object} T
 * @param {T[]} items
 * @returns {T[]}
 */
export function section(items) {
  return items.map((item, n) => (n === 0 ? { ...item, startsSection: true } : item));
}
