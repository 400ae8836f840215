// The members of the built-in types that the editor suggests. They are listed here, and not read from the browser's
// own objects, because programs run in another interpreter and can't use everything, such as random numbers.

/**
 * What a member evaluates to or returns, after the arrow in the lists below.
 * - `string`, `number` and `strings` (an array of them) are those types.
 * - `same` is a value like the receiver, and `item` is one of the receiver's items.
 * - `list` is an array of the receiver's items, and `mapped` is an array of the callback's results.
 * - `argument` is the first argument, and `contents` is an array of that argument's items or fields.
 * @typedef {"string" | "number" | "strings" | "same" | "item" | "list" | "mapped" | "argument" | "contents" | ""} Result
 */

/**
 * @typedef {object} Member
 * @property {string} parameters such as `(start, end)`, or an empty string if it isn't a method
 * @property {Result} result
 */

/** The members of instances, by the names of their types in lower case, and those of global objects. */
const LISTS = {
  array: `length → number; at(index) → item; concat(...arrays) → same; entries(); every(test); fill(item) → same;
    filter(test) → same; find(test) → item; findIndex(test) → number; findLast(test) → item;
    findLastIndex(test) → number; flat(); flatMap(callback); forEach(callback); includes(item);
    indexOf(item) → number; join(separator) → string; keys(); lastIndexOf(item) → number; map(callback) → mapped;
    pop() → item; push(...items) → number; reduce(callback, initial); reverse() → same; shift() → item;
    slice(start, end) → same; some(test); sort(compare) → same; splice(start, count, ...items) → same;
    toReversed() → same; toSorted(compare) → same; toSpliced(start, count, ...items) → same;
    unshift(...items) → number; values() → list; with(index, item) → same`,
  set: `size → number; add(item) → same; clear(); delete(item); entries(); forEach(callback); has(item);
    keys() → list; values() → list`,
  map: `size → number; clear(); delete(key); entries(); forEach(callback); get(key) → item; has(key); keys();
    set(key, value) → same; values() → list`,
  string: `length → number; at(index) → string; charCodeAt(index) → number; endsWith(text); includes(text);
    indexOf(text) → number; localeCompare(other) → number; match(pattern); padEnd(length, filler) → string;
    padStart(length, filler) → string; repeat(count) → string; replace(pattern, text) → string;
    replaceAll(pattern, text) → string; slice(start, end) → string; split(separator) → strings; startsWith(text);
    toLowerCase() → string; toUpperCase() → string; trim() → string`,
  number: "toFixed(digits) → string; toString(radix) → string",
  function: "apply(self, values); bind(self, ...values) → same; call(self, ...values)",
  Math: `abs(x) → number; ceil(x) → number; floor(x) → number; log2(x) → number; max(...values) → number;
    min(...values) → number; pow(base, exponent) → number; round(x) → number; sign(x) → number; sqrt(x) → number;
    trunc(x) → number`,
  Object: `assign(target, ...sources) → argument; entries(object); freeze(object) → argument; fromEntries(entries);
    groupBy(items, callback); hasOwn(object, key); keys(object) → strings; values(object) → contents`,
  Array: "from(items, callback) → contents; isArray(value); of(...items)",
  Number: `MAX_SAFE_INTEGER → number; MIN_SAFE_INTEGER → number; isFinite(value); isInteger(value); isNaN(value);
    parseFloat(text) → number; parseInt(text, radix) → number`,
  JSON: "parse(text); stringify(value) → string",
  console: "assert(condition, ...values); error(...values); log(...values); warn(...values)",
};

/** @type {Map<string, Map<string, Member>>} */
export const MEMBERS = new Map(Object.entries(LISTS).map(([type, list]) => [type, parseMembers(list)]));

/** The global objects whose members are listed. */
export const NAMESPACES = ["Math", "Object", "Array", "Number", "JSON", "console"];

/** @param {string} list */
function parseMembers(list) {
  /** @type {Map<string, Member>} */
  const members = new Map();
  for (const [, name, parameters = "", result = ""] of list.matchAll(/(\w+)(\(.*?\))?(?: → (\w+))?/g)) {
    members.set(name, { parameters, result: /** @type {Result} */ (result) });
  }
  return members;
}
