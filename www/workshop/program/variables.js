// Finds the variables in which a program keeps its role, term, vote, log and commit index. They steer the attack, so
// a grade mustn't depend on their names. Each is recognised by what it does in a short run (see probe.js). Names
// only break ties, and cover programs that are too unfinished to do anything. If the role or the term is in doubt,
// this says so, because a wrong guess would accuse a correct program.

import { fieldsOf, problemAt } from "./variables/fields.js";
import { findCommit, findEntryTerm, findLog } from "./variables/log.js";
import { findMessageTerm, findRefusals } from "./variables/messages.js";
import { chooseRole, RoleReader } from "./variables/role.js";
import { chooseTerm, findLeader, findVote, termWordIn } from "./variables/term.js";

/** @import { Outline } from "./instrument.js" */
/** @import { Sample } from "./probe.js" */
/** @import { Syntax } from "./syntax.js" */
/** @import { Variables } from "./types" */
/** @import { Choice, Field } from "./variables/fields.js" */

const HINTS_OFF = "are switched off, so the attack may miss a bug.";
const NO_VOTE = `Can't find the variable that names a server's vote. All hints ${HINTS_OFF}`;
const NO_LOG = `Can't find the log, an array that holds the commands. The hints about logs ${HINTS_OFF}`;
const NO_ENTRY_TERM = `Can't find the term in the log's entries. The hints about logs ${HINTS_OFF}`;
const NO_COMMIT = `Can't find the commit index. The hints about commits ${HINTS_OFF}`;

/**
 * @param {Sample[]} samples
 * @param {Syntax} syntax
 * @param {Outline} outline
 * @returns {Variables}
 */
export function findVariables(samples, syntax, outline) {
  const fields = fieldsOf(samples, outline);
  const roles = new RoleReader(fields, samples, syntax);
  const role = chooseRole(fields, roles, syntax);

  const leads = (/** @type {number} */ n) => roles.leads(role.field, n);
  const bootOf = (/** @type {string} */ server) => samples.findIndex((one) => one.server === server);
  const hasElection = samples.some(({ server }, n) => leads(n) && !leads(bootOf(server)));
  const term = chooseTerm(fields, samples, hasElection);
  const problems = [role.problem, term.problem].filter((problem) => problem !== undefined);

  const vote = findVote(fields, samples, leads);
  const log = findLog(fields);
  const entryTerm = log && findEntryTerm(log, term.field);
  const commit = findCommit(fields, samples);

  // A program that doesn't get far enough to use a variable is merely unfinished.
  const applies = samples.some(({ applied }) => applied > 0);
  const campaigns = role.field?.values.some(
    (value) => role.field && roles.read(role.field, value) === "candidate",
  );
  const missing = [
    hasElection && campaigns && !vote && NO_VOTE,
    applies && !log && NO_LOG,
    applies && vote && log && !entryTerm && NO_ENTRY_TERM,
    applies && vote && log && !commit && NO_COMMIT,
  ];

  const layout = {
    role: locate(role.field),
    roles: role.field && roles.meanings(role.field),
    term: locate(term.field),
    word: term.field && termWordIn(term.field.word),
    isCertain: problems.length === 0,
    vote: locate(vote),
    leader: locate(findLeader(fields, samples, leads)),
    log: locate(log),
    entryTerm,
    commit: locate(commit?.field),
    isZeroBased: commit?.isZeroBased,
    messageTerm: findMessageTerm(samples, term.field),
    refusals: findRefusals(samples),
  };

  return {
    role: certainName(role),
    term: certainName(term),
    vote: vote?.name ?? null,
    log: log?.name ?? null,
    commit: commit?.field.name ?? null,
    problems,
    missing: missing.flatMap((message) => (message ? [problemAt(0, message)] : [])),
    layout: JSON.stringify(layout),
  };
}

/** @param {Field | undefined} field */
const locate = (field) => field && { path: field.path, isOnDisk: field.isOnDisk };

/** @param {Choice} choice */
const certainName = ({ field, problem }) => (field && !problem ? field.name : null);
