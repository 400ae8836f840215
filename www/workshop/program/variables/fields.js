// Lists a program's variables with the values that they take in the probe, and ranks candidates among them.

/** @import { Outline } from "../instrument.js" */
/** @import { Sample } from "../probe.js" */
/** @import { Mistake } from "../types" */

/**
 * A variable, or a field inside one.
 * @typedef {object} Field
 * @property {string} name as the program would write it, such as `disk.term`
 * @property {string} word the last part of the name, in lower case and without punctuation
 * @property {string[]} path
 * @property {boolean} isOnDisk
 * @property {number} line
 * @property {(string | undefined)[]} values its JSON in each sample in which it holds a simple value
 * @property {any[]} objects its contents in each sample in which it holds an array or an object
 * @property {boolean} isInitial true if it exists when a server boots
 * @property {boolean} changes true if its simple value changes on some server
 */

/** @typedef {{ field?: Field, problem?: Mistake }} Choice */

/** Fields are found down to names such as `node.disk.log.entries`. */
const MAX_DEPTH = 4;

/** Matches the start of names such as `myTerm` and `currentRole`. */
export const OWNER = "(?:my|own|cur|curr|current|node|server|raft)?";

/**
 * Returns the fields that occur in the samples, those on the disk first.
 * @param {Sample[]} samples
 * @param {Outline} outline
 * @returns {Field[]}
 */
export function fieldsOf(samples, { lines, diskName }) {
  /** @type {Map<string, Field>} */
  const fields = new Map();
  for (const isOnDisk of [true, false]) {
    for (const [n, sample] of samples.entries()) {
      // The disk can be a log itself, but the memory is only the set of variables.
      const found = isOnDisk ? valuesIn(sample.disk, []) : valuesIn(sample.memory, []).slice(1);
      for (const { path, value } of found) {
        const names = isOnDisk ? [diskName, ...path] : path;
        const key = JSON.stringify([isOnDisk, path]);
        const field = fields.get(key) ?? {
          name: names.join("."),
          word: wordOf(names[names.length - 1]),
          path,
          isOnDisk,
          line: Object.hasOwn(lines, names[0]) ? lines[names[0]] : 0,
          values: samples.map(() => /** @type {string | undefined} */ (undefined)),
          objects: /** @type {any[]} */ ([]),
          isInitial: sample.event === "start",
          changes: false,
        };

        if (isSimple(value)) field.values[n] = value?.$type === "undefined" ? "null" : JSON.stringify(value);
        else field.objects[n] = value;
        fields.set(key, field);
      }
    }
  }

  return [...fields.values()].map((field) => ({ ...field, changes: changesOf(field, samples).length > 0 }));
}

/**
 * Whether a value has no parts. A symbol is saved as a reference to a constant.
 * @param {any} value
 */
const isSimple = (value) =>
  typeof value !== "object" || value === null || ["constant", "undefined"].includes(value.$type);

/**
 * Returns a value and the fields inside it, but not the items of collections.
 * @param {any} value
 * @param {string[]} path
 * @returns {{ path: string[], value: any }[]}
 */
function valuesIn(value, path) {
  if (isSimple(value)) return path.length > 0 ? [{ path, value }] : [];
  if (Array.isArray(value) || value.$type === "Map" || path.length === MAX_DEPTH) return [{ path, value }];

  const names = Object.keys(value).filter((name) => !name.startsWith("$"));
  return [{ path, value }, ...names.flatMap((name) => valuesIn(value[name], [...path, name]))];
}

/**
 * Returns each sample in which a field has a new simple value on its server, with the old and the new JSON.
 * @param {Field} field
 * @param {Sample[]} samples
 */
export function changesOf({ values }, samples) {
  /** @type {Map<string, string>} */
  const latest = new Map();
  return samples.flatMap((sample, n) => {
    const [before, after] = [latest.get(sample.server), values[n]];
    if (after === undefined) return [];

    latest.set(sample.server, after);
    return before === undefined || before === after ? [] : [{ sample, n, before, after }];
  });
}

/**
 * Returns the sum of a field's numbers over all samples. A counter that rises earlier has a larger sum.
 * @param {Field} field
 */
export const totalOf = ({ values }) => values.reduce((sum, value) => sum + (Number(value) || 0), 0);

/**
 * Returns the fields with the highest rank. Earlier parts of a rank outweigh later ones.
 * @param {Field[]} fields
 * @param {(field: Field) => (boolean | number)[]} rankOf
 */
export function highestRanked(fields, rankOf) {
  let ranked = fields.map((field) => ({ field, rank: rankOf(field).map(Number) }));
  for (const part of ranked[0]?.rank.keys() ?? []) {
    const highest = ranked.reduce((most, { rank }) => Math.max(most, rank[part]), Number.NEGATIVE_INFINITY);
    ranked = ranked.filter(({ rank }) => rank[part] === highest);
  }
  return ranked.map(({ field }) => field);
}

/**
 * Whether two fields that are in use ever read differently. A copy of a variable doesn't.
 * @param {Field} one
 * @param {Field} other
 * @param {(field: Field, sample: number) => unknown} read
 */
export function disagree(one, other, read) {
  return (
    one.changes && one.values.some((value, n) => value && other.values[n] && read(one, n) !== read(other, n))
  );
}

/**
 * @param {string} what
 * @param {Field} one
 * @param {Field} other
 */
export function ambiguity(what, one, other) {
  const message = `Can't tell whether the ${what} is \`${one.name}\` or \`${other.name}\`. Rename the one that isn't.`;
  return problemAt(other.line, message);
}

/**
 * @param {number} line
 * @param {string} message
 * @returns {Mistake}
 */
export const problemAt = (line, message) => ({ line, column: 0, message });

/** @param {string} name */
export const wordOf = (name) => name.toLowerCase().replace(/[^a-z\d]/g, "");
