// Finds the fields in which a program's messages carry their term and their verdict.

import { isRecord } from "../format.js";

/** @import { Sample } from "../probe.js" */
/** @import { Field } from "./fields.js" */

/**
 * Returns the most common field that always holds its sender's term.
 * @param {Sample[]} samples
 * @param {Field | undefined} term
 */
export function findMessageTerm(samples, term) {
  if (!term?.changes) return undefined;

  /**
   * How often each field has held the term. One exception rules a field out for good.
   * @type {Map<string, number>}
   */
  const matches = new Map();
  for (const [n, { sent }] of samples.entries()) {
    for (const [name, value] of sent.flatMap(entriesOf)) {
      const isTerm = value === Number(term.values[n]);
      matches.set(name, isTerm ? (matches.get(name) ?? 0) + 1 : Number.NEGATIVE_INFINITY);
    }
  }

  const [[name] = []] = [...matches].filter(([, count]) => count > 0).sort(([, a], [, b]) => b - a);
  return name;
}

/**
 * Returns each flag that has the same value in all replies, with the opposite value. Nothing goes wrong in the
 * probe, so that value means a refusal.
 * @param {Sample[]} samples
 * @returns {[string, boolean][]}
 */
export function findRefusals(samples) {
  const replies = samples.flatMap(({ sent }) => sent.filter(({ isReply }) => isReply));
  const flags = replies.flatMap(entriesOf).filter(([, value]) => typeof value === "boolean");

  const usual = new Map(flags);
  const varying = new Set(flags.filter(([name, value]) => usual.get(name) !== value).map(([name]) => name));
  return [...usual].filter(([name]) => !varying.has(name)).map(([name, value]) => [name, !value]);
}

/**
 * @param {Sample["sent"][number]} message
 * @returns {[string, unknown][]}
 */
const entriesOf = ({ fields }) => (isRecord(fields) ? Object.entries(fields) : []);
