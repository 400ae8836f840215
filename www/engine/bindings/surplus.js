// Rejects arguments that a method would ignore, since `step(10)` looks as if it played ten events.

/** Larger numbers are taken to be times, such as the result of `run()` in a promise chain. */
const MAX_COUNT = 10_000;

/**
 * Throws if a method is given a surplus name, list of names or count. Other values are what a callback receives,
 * such as an event or a promise's result.
 * @param {string} method
 * @param {any[]} args
 * @param {number} parameterCount
 */
export function rejectSurplus(method, args, parameterCount) {
  const surplus = args[parameterCount];
  const isDeliberate = isNames(surplus) || (Number.isInteger(surplus) && surplus <= MAX_COUNT);
  // `forEach` and `map` pass an item, its index and the collection.
  const isIteration = args.length > 2 && args.at(-1)?.forEach;
  if (!isDeliberate || isIteration) return;

  const count = parameterCount === 1 ? "1 argument" : `${parameterCount || "no"} arguments`;
  throw new Error(`${method}() takes ${count}, but got the extra argument ${JSON.stringify(surplus)}`);
}

/** @param {unknown} value */
function isNames(value) {
  const items = [value].flat(2);
  return items.length > 0 && items.every((item) => typeof item === "string");
}
