// Caches what has been worked out about a string, because every frame draws nearly the same labels.

const MAX_ENTRIES = 2_000;

/**
 * @template T
 * @param {(text: string) => T} compute
 * @returns {(text: string) => T} a function with the same results, which callers mustn't modify
 */
export function cached(compute) {
  /** @type {Map<string, T>} */
  const results = new Map();

  return (text) => {
    const known = results.get(text);
    if (known !== undefined) return known;

    if (results.size >= MAX_ENTRIES) results.clear();
    const result = compute(text);
    results.set(text, result);
    return result;
  };
}

/**
 * Like `cached`, for a function of some sets of strings. It gets each set as a sorted list.
 * @template T
 * @param {(...lists: string[][]) => T} compute
 * @returns {(...lists: string[][]) => T}
 */
export function cachedLists(compute) {
  const fromJson = cached((json) => compute(...JSON.parse(json)));
  return (...lists) => fromJson(JSON.stringify(lists.map((list) => [...new Set(list)].sort())));
}
