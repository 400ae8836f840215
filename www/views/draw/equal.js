// Deep equality for plain data, such as the engine's results.

/**
 * True if two JSON-compatible values are equal.
 * @param {unknown} a
 * @param {unknown} b
 * @returns {boolean}
 */
export function isEqual(a, b) {
  if (a === b) return true;
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  if (Array.isArray(a) || Array.isArray(b)) return areEqualLists(a, b);

  const one = /** @type {Record<string, unknown>} */ (a);
  const two = /** @type {Record<string, unknown>} */ (b);
  for (const name in one) if (!isEqual(one[name], two[name])) return false;
  for (const name in two) if (one[name] === undefined && two[name] !== undefined) return false;
  return true;
}

/**
 * @param {unknown} a
 * @param {unknown} b
 */
function areEqualLists(a, b) {
  if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false;
  for (let n = 0; n < a.length; n += 1) if (!isEqual(a[n], b[n])) return false;
  return true;
}
