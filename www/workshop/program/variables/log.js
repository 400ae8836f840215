// Finds a program's log, the term in each of its entries, and its commit index. A program may call them anything, so
// they are recognised by how they changed during the probe, a short trial run (see ../probe.js). `highestRanked` ranks the
// candidates by a list of criteria, of which the first matters most.

import { changesOf, highestRanked, totalOf, wordOf } from "./fields.js";
import { termWordIn } from "./term.js";

/** @import { Sample } from "../probe.js" */
/** @import { Field } from "./fields.js" */

const LOG_NAME = /^log$/;
const COMMIT_NAME = /^commit(?:index|number)?$/;

/**
 * Returns the list that holds the most commands for the longest time. A queue of waiting commands loses them again,
 * and a record of applied ones gets them later. If nothing holds a command, only the name is left to go by.
 * @param {Field[]} fields
 */
export function findLog(fields) {
  const holdings = new Map(fields.map((field) => [field, field.objects.flatMap(entriesOf).length]));
  const isNamed = (/** @type {Field} */ { word, objects }) =>
    LOG_NAME.test(word) && objects.some(Array.isArray);

  const candidates = fields.filter((one) => isNamed(one) || (holdings.get(one) && !losesAll(one)));
  return highestRanked(candidates, (one) => [holdings.get(one) ?? 0, one.isOnDisk, isNamed(one)]).at(0);
}

/**
 * Whether a list is empty at the end of the probe.
 * @param {Field} field
 */
const losesAll = ({ objects }) => entriesOf(objects.at(-1)).length === 0;

/**
 * Returns the field of a log entry that holds the term in which the entry was created.
 * @param {Field} log
 * @param {Field | undefined} term
 */
export function findEntryTerm(log, term) {
  /** @type {Map<string, { entry: any, created: number }>} */
  const firstCopies = new Map();
  log.objects.forEach((list, n) => {
    for (const entry of entriesOf(list)) {
      const key = JSON.stringify(entry);
      if (!firstCopies.has(key)) firstCopies.set(key, { entry, created: Number(term?.values[n]) });
    }
  });

  const copies = [...firstCopies.values()];
  if (copies.length === 0) return "term";

  // An entry may be a command with more fields, and a command's own number can match the term by chance.
  const names = Object.keys(copies[0].entry).filter((name) => name !== "seq");
  const observed = names.find((name) => copies.every(({ entry, created }) => entry[name] === created));
  return observed ?? names.find((name) => termWordIn(wordOf(name)));
}

/**
 * Returns the number that keeps pace with the commands that a server applies, and whether it counts from 0.
 * @param {Field[]} fields
 * @param {Sample[]} samples
 */
export function findCommit(fields, samples) {
  const numbers = fields.filter(({ values }) => values.some((value) => /^-?\d+$/.test(value ?? "")));
  const observed = new Set(numbers.filter((one) => followsApplied(one, samples)));
  const isNamed = (/** @type {Field} */ { word }) => COMMIT_NAME.test(word);

  const [field] = highestRanked(
    numbers.filter((one) => observed.has(one) || isNamed(one)),
    (one) => [one.changes, isNamed(one), totalOf(one)],
  );
  return field && { field, isZeroBased: isZeroBased(field) };
}

/** @param {Field} field */
const isZeroBased = ({ values }) => values.includes("-1");

/**
 * Whether a number is the index of each command when it's applied, and doesn't move when a request arrives, as the
 * log's length does.
 * @param {Field} field
 * @param {Sample[]} samples
 */
function followsApplied(field, samples) {
  const offset = Number(isZeroBased(field));
  const applying = samples.flatMap(({ applied }, n) => (applied > 0 ? [{ applied, n }] : []));
  const matches = applying.every(({ applied, n }) => Number(field.values[n]) + offset === applied);

  const movesOnRequest = changesOf(field, samples).some(({ sample }) => sample.event === "request");
  return applying.length > 0 && matches && !movesOnRequest;
}

/**
 * Returns the entries with a command in an array, or in a Map or an object whose keys are indexes.
 * @param {any} list
 * @returns {any[]}
 */
function entriesOf(list) {
  /** @type {[unknown, unknown][]} */
  const pairs = list?.$type === "Map" ? list.items : Object.entries(list ?? {});
  const isIndexed = pairs.every(([key]) => /^\d+$/.test(String(key)));
  return isIndexed ? pairs.map(([, entry]) => entry).filter(holdsCommand) : [];
}

/**
 * @param {any} value
 * @returns {boolean}
 */
function holdsCommand(value) {
  if (typeof value !== "object" || value === null) return false;
  return (
    ["client", "seq", "op", "key"].every((name) => name in value) || Object.values(value).some(holdsCommand)
  );
}
