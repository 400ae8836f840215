// Finds the variables of an election other than the role: the term, the vote and the known leader.

import { ambiguity, changesOf, disagree, highestRanked, OWNER, problemAt, totalOf } from "./fields.js";

/** @import { Sample } from "../probe.js" */
/** @import { Choice, Field } from "./fields.js" */

const TERM_NAME = new RegExp(`^(?:${OWNER}|election)(term|view|ballot|epoch|round)(?:number|num|no|id)?$`);
const USUAL_TERM_NAME = /^(?:current)?(?:term|view|ballot|epoch)(?:number)?$/;
const VOTE_NAME = /^votedfor$/;
const LEADER_NAME = /^(?:(?:current)?leader(?:id)?|primary)$/;
const SERVER = /^"n\d+"$/;

const TERM_ADVICE = "Keep it in a variable named `term`, as a whole number that grows with each election.";

/**
 * Returns the word for a term that a name contains, such as `view` for `viewNumber`.
 * @param {string} word a name in lower case and without punctuation
 */
export const termWordIn = (word) => word.match(TERM_NAME)?.[1];

/**
 * @param {Field[]} fields
 * @param {Sample[]} samples
 * @param {boolean} hasElection true if a server became the leader during the probe
 * @returns {Choice}
 */
export function chooseTerm(fields, samples, hasElection) {
  const counts = fields.filter(({ values }) => values.some((value) => /^\d+$/.test(value ?? "")));
  const observed = new Set(counts.filter((one) => behavesLikeTerm(one, samples)));
  const isNamed = (/** @type {Field} */ { word }) => TERM_NAME.test(word);

  const [field, ...equals] = highestRanked(
    counts.filter((one) => observed.has(one) || isNamed(one)),
    (one) => [
      observed.has(one), // it behaves like a term
      one.changes, // it isn't an unused variable
      one.isInitial, // it exists when the server starts
      isNamed(one), // its name suggests a term
      USUAL_TERM_NAME.test(one.word), // its name is one of the usual ones
      observed.has(one) && totalOf(one), // a copy of the term would lag behind it
      -one.path.length, // it's the least deeply nested
    ],
  );
  if (!field) return { problem: problemAt(0, `Can't find the term. ${TERM_ADVICE}`) };

  const rival = equals.find((other) => disagree(field, other, ({ values }, n) => values[n]));
  if (rival) return { field, problem: ambiguity("term", field, rival) };
  if (field.changes || !hasElection) return { field };

  const reason = `\`${field.name}\` stays the same when a new leader is elected`;
  return { field, problem: problemAt(field.line, `Can't find the term: ${reason}. ${TERM_ADVICE}`) };
}

/**
 * Whether a number only rises, reaches new heights in elections, and is then adopted from the sender of a message.
 * @param {Field} field
 * @param {Sample[]} samples
 */
function behavesLikeTerm(field, samples) {
  const changes = changesOf(field, samples);
  if (!changes.every(({ before, after }) => Number(after) > Number(before))) return false;

  const origins = changes.filter((change) => changes.find(({ after }) => after === change.after) === change);
  const copies = changes.filter((change) => change.sample.event === "message" && !origins.includes(change));
  const isFromSender = (/** @type {(typeof changes)[number]} */ { sample, n, after }) =>
    samples
      .slice(0, n)
      .some(({ server }, earlier) => server === sample.sender && field.values[earlier] === after);
  const isAdopted = copies.length > 0 && copies.every(isFromSender);

  const phases = new Set(origins.map(({ sample }) => sample.phase));
  if (samples.some(({ event }) => event === "timer"))
    return isAdopted && phases.has("timeout") && !phases.has("request");

  // Without timers, a request starts a ballot, as in Paxos. Unlike an index, a ballot skips other servers' numbers.
  return isAdopted && origins.some(({ before, after }) => Number(after) > Number(before) + 1);
}

/**
 * Returns the field that a candidate sets to itself before it leads, and in which its voters then name it too.
 * @param {Field[]} fields
 * @param {Sample[]} samples
 * @param {(sample: number) => boolean} leads
 */
export function findVote(fields, samples, leads) {
  const hasLeader = samples.some((_, n) => leads(n));
  const behaves = (/** @type {Field} */ field) => {
    const { values, changes } = field;
    if (!hasLeader || !changes) return false;

    // A deposed leader may still name itself as the last known leader, so only a change counts as a candidacy.
    const namesItself = (/** @type {number} */ n) => values[n] === `"${samples[n].server}"`;
    const isCandidate = changesOf(field, samples).some(({ n }) => namesItself(n) && !leads(n));
    return isCandidate && values.some((value, n) => SERVER.test(value ?? "") && !namesItself(n));
  };
  const isNamed = (/** @type {Field} */ { word }) => VOTE_NAME.test(word);

  const candidates = fields.filter((one) => isNamed(one) || (behaves(one) && !LEADER_NAME.test(one.word)));
  return highestRanked(candidates, (one) => [behaves(one), isNamed(one)]).at(0);
}

/**
 * Returns the field in which servers name another that has already become the leader.
 * @param {Field[]} fields
 * @param {Sample[]} samples
 * @param {(sample: number) => boolean} leads
 */
export function findLeader(fields, samples, leads) {
  const hasLed = (/** @type {string} */ name, /** @type {number} */ until) =>
    samples.some(({ server }, n) => n <= until && `"${server}"` === name && leads(n));
  const behaves = (/** @type {Field} */ field) => {
    const changes = changesOf(field, samples).filter(({ after }) => SERVER.test(after));
    const namesOther = changes.some(({ sample, after }) => after !== `"${sample.server}"`);
    return namesOther && changes.every(({ after, n }) => hasLed(after, n));
  };
  const isNamed = (/** @type {Field} */ { word }) => LEADER_NAME.test(word);

  const candidates = fields.filter((one) => one.values.some(Boolean) && (isNamed(one) || behaves(one)));
  return highestRanked(candidates, (one) => [behaves(one), isNamed(one)]).at(0);
}
