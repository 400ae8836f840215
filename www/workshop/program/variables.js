// Finds the variables in which a program keeps its role and its term. Names alone aren't enough, because a
// program may have leftover variables with the right names, so this also looks at what each variable does in
// a short run (see probe.js). If the answer is in doubt, it says so, because a wrong guess would accuse a
// correct program.

import { truncate } from "./format.js";
import { assignedBy } from "./syntax.js";

/** @import { Outline } from "./instrument.js" */
/** @import { Sample } from "./probe.js" */
/** @import { Syntax } from "./syntax.js" */
/** @import { Mistake, Variables } from "./types" */

/**
 * A variable, or a field inside one, that holds a simple value.
 * @typedef {object} Field
 * @property {string} name as the program would write it, such as `disk.term`
 * @property {string} word the last part of the name, in lower case and without punctuation
 * @property {string[]} path
 * @property {boolean} isOnDisk
 * @property {number} line
 * @property {(string | undefined)[]} values its JSON in each sample
 * @property {boolean} isInitial true if it exists when a server boots
 * @property {boolean} changes
 */

/** @typedef {{ field?: Field, problem?: Mistake }} Choice */

/** Fields are found down to names such as `node.state.term`. */
const MAX_DEPTH = 3;

const OWNER = "(?:my|own|cur|curr|current|node|server|raft)?";
const ROLE_NAME = new RegExp(`^${OWNER}(?:role|state|status|mode)$`);
const FLAG_NAME = /^(?:is|am|iam)(?:leader|primary)$/;
const ROLE_CONSTANT = /^(?:role|state|status|k)?(\w+?)(?:role|state)?$/;
const TERM_NAME = new RegExp(`^(?:${OWNER}|election)(term|view|ballot|epoch|round)(?:number|num|no|id)?$`);
const USUAL_TERM_NAME = /^(?:current)?(?:term|view|ballot|epoch)(?:number)?$/;

/** The role that each word stands for. The roles are defined in crates/workshop/program/src/spec.rs. */
const ROLES = new Map([
  ..."follower candidate leader backup primary viewchange recovering proposer acceptor"
    .split(" ")
    .map((role) => /** @type {const} */ ([role, role])),
  ["precandidate", "candidate"],
  ["master", "primary"],
]);
/** Initials only count in a variable that is named like a role. */
const INITIALS = new Map([
  ["f", "follower"],
  ["c", "candidate"],
  ["l", "leader"],
]);

const ROLE_ADVICE = 'Keep it in a variable named `role`, as "follower", "candidate" or "leader".';
const TERM_ADVICE = "Keep it in a variable named `term`, as a whole number that grows with each election.";

/**
 * @param {Sample[]} samples
 * @param {Syntax} syntax
 * @param {Outline} outline
 * @returns {Variables}
 */
export function findVariables(samples, syntax, outline) {
  const fields = fieldsOf(samples, outline);
  const roles = new RoleReader(fields, syntax);
  const role = chooseRole(fields, roles, syntax);
  const hasElection = samples.some(
    ({ server }, n) =>
      roles.leads(role.field, n) &&
      !roles.leads(
        role.field,
        samples.findIndex((one) => one.server === server),
      ),
  );
  const term = chooseTerm(fields, hasElection);
  const problems = [role.problem, term.problem].filter((problem) => problem !== undefined);
  const locate = (/** @type {Choice} */ { field }) => field && { path: field.path, isOnDisk: field.isOnDisk };
  const layout = {
    role: locate(role),
    roles: role.field && roles.meanings(role.field),
    term: locate(term),
    word: term.field?.word.match(TERM_NAME)?.[1],
    isCertain: problems.length === 0,
  };
  const nameOf = (/** @type {Choice} */ { field, problem }) => (field && !problem ? field.name : null);
  return { role: nameOf(role), term: nameOf(term), problems, layout: JSON.stringify(layout) };
}

/**
 * @param {Field[]} fields
 * @param {RoleReader} roles
 * @param {Syntax} syntax
 * @returns {Choice}
 */
function chooseRole(fields, roles, syntax) {
  const shows = (/** @type {Field} */ field) => field.values.some((value) => roles.read(field, value));
  const everLeads = (/** @type {Field} */ field) => field.values.some((_, n) => roles.leads(field, n));
  const [field, ...equals] = best(
    fields.filter((one) => isNamedLikeRole(one) || (one.changes && shows(one))),
    (one) => [everLeads(one), shows(one), one.changes, isNamedLikeRole(one), one.isInitial, -one.path.length],
  );
  if (!field) return { problem: problemAt(0, `Can't find the server's role. ${ROLE_ADVICE}`) };
  const rival = equals.find((other) => disagree(field, other, (one, n) => roles.leads(one, n)));
  if (rival) return { field, problem: ambiguity("role", field, rival) };
  if (everLeads(field)) return { field };
  const unknown = field.values.find((value) => value && value !== "null" && !roles.read(field, value));
  if (unknown) {
    const reason = `\`${field.name}\` is ${truncate(unknown, 40)}, which isn't the name of a role`;
    return {
      field,
      problem: problemAt(field.line, `Can't read the server's role: ${reason}. ${ROLE_ADVICE}`),
    };
  }
  // If nothing changes at all, the program is merely unfinished.
  if (field.changes || isAssigned(field, syntax) || !fields.some(({ changes }) => changes)) return { field };
  const reason = `\`${field.name}\` is never assigned`;
  return { field, problem: problemAt(field.line, `Can't find the server's role: ${reason}. ${ROLE_ADVICE}`) };
}

/**
 * @param {Field[]} fields
 * @param {boolean} hasElection true if a server became the leader during the probe
 * @returns {Choice}
 */
function chooseTerm(fields, hasElection) {
  const isCount = (/** @type {string | undefined} */ value) => /^\d+$/.test(value ?? "");
  const [field, ...equals] = best(
    fields.filter(({ word, values }) => TERM_NAME.test(word) && values.some(isCount)),
    (one) => [one.changes, one.isInitial, USUAL_TERM_NAME.test(one.word), -one.path.length],
  );
  if (!field) return { problem: problemAt(0, `Can't find the term. ${TERM_ADVICE}`) };
  const rival = equals.find((other) => disagree(field, other, ({ values }, n) => values[n]));
  if (rival) return { field, problem: ambiguity("term", field, rival) };
  if (field.changes || !hasElection) return { field };
  const reason = `\`${field.name}\` stays the same when a new leader is elected`;
  return { field, problem: problemAt(field.line, `Can't find the term: ${reason}. ${TERM_ADVICE}`) };
}

/** Works out which role a value stands for, whether it's a word, one of the program's constants or a flag. */
class RoleReader {
  /**
   * @param {Field[]} fields
   * @param {Syntax} syntax
   */
  constructor(fields, syntax) {
    const unchanging = fields.filter(({ values }) => new Set(values).size === 1 && values[0] !== "null");
    const constants = [...literalsIn(syntax), ...unchanging.map(({ word, values }) => [word, values[0]])];
    /**
     * The role for the JSON of each constant, such as `LEADER` or `Role.Leader`.
     * @type {Map<string | undefined, string>}
     */
    this.constants = new Map();
    for (const [word, value] of constants) {
      const role = ROLES.get(word?.match(ROLE_CONSTANT)?.[1] ?? "");
      if (role && !this.constants.has(value)) this.constants.set(value, role);
    }
    // A single constant, such as `primary = "n1"`, isn't an enumeration.
    if (this.constants.size < 2) this.constants.clear();
  }

  /**
   * @param {Field} field
   * @param {string | undefined} value
   */
  read(field, value) {
    if (value === undefined) return undefined;
    if (FLAG_NAME.test(field.word)) return { true: "leader", false: "follower" }[value];
    const word = value.startsWith('"') ? wordOf(value) : "";
    if (!isNamedLikeRole(field)) return ROLES.get(word);
    return ROLES.get(word) ?? this.constants.get(value) ?? INITIALS.get(word);
  }

  /**
   * @param {Field | undefined} field
   * @param {number} sample
   */
  leads(field, sample) {
    const role = field && this.read(field, field.values[sample]);
    return role === "leader" || role === "primary";
  }

  /**
   * Returns the values that a field is known to take, each with its role.
   * @param {Field} field
   */
  meanings(field) {
    const values = new Set([...field.values, ...this.constants.keys(), "true", "false", '"L"', '"l"']);
    return [...values].flatMap((value) => {
      const role = this.read(field, value);
      return role && value ? [[JSON.parse(value), role]] : [];
    });
  }
}

/**
 * Returns the word and the JSON of each top-level constant and static field with a literal value. These
 * aren't part of a server's state.
 * @param {Syntax} syntax
 */
function literalsIn({ globals, nodes }) {
  const declarations = [
    ...globals.filter(({ kind }) => kind === "const"),
    ...nodes.flatMap((node) =>
      node.type === "PropertyDefinition" && node.static && node.key.type === "Identifier"
        ? [{ name: node.key.name, value: node.value }]
        : [],
    ),
  ];
  return declarations.flatMap(({ name, value }) =>
    value?.type === "Literal" && ["string", "number"].includes(typeof value.value)
      ? [[wordOf(name), JSON.stringify(value.value)]]
      : [],
  );
}

/**
 * Returns the fields that occur in the samples, those on the disk first.
 * @param {Sample[]} samples
 * @param {Outline} outline
 * @returns {Field[]}
 */
function fieldsOf(samples, { lines, diskName }) {
  /** @type {Map<string, Field>} */
  const fields = new Map();
  for (const isOnDisk of [true, false]) {
    for (const [n, sample] of samples.entries()) {
      for (const { path, value } of simpleValuesIn(isOnDisk ? sample.disk : sample.memory, [])) {
        const names = isOnDisk ? [diskName, ...path] : path;
        const key = JSON.stringify([isOnDisk, path]);
        const field = fields.get(key) ?? {
          name: names.join("."),
          word: wordOf(path[path.length - 1]),
          path,
          isOnDisk,
          line: Object.hasOwn(lines, names[0]) ? lines[names[0]] : 0,
          values: samples.map(() => /** @type {string | undefined} */ (undefined)),
          isInitial: sample.isBoot,
          changes: false,
        };
        field.values[n] = value;
        fields.set(key, field);
      }
    }
  }
  return [...fields.values()].map((field) => ({ ...field, changes: changesOnAServer(field, samples) }));
}

/**
 * @param {any} value
 * @param {string[]} path
 * @returns {{ path: string[], value: string }[]}
 */
function simpleValuesIn(value, path) {
  // A symbol is saved as a reference to a constant.
  if (typeof value !== "object" || value === null || value.$type === "constant")
    return path.length > 0 ? [{ path, value: JSON.stringify(value) }] : [];
  if (value.$type === "undefined") return [{ path, value: "null" }];
  if (Array.isArray(value) || path.length === MAX_DEPTH) return [];
  const names = Object.keys(value).filter((name) => !name.startsWith("$"));
  return names.flatMap((name) => simpleValuesIn(value[name], [...path, name]));
}

/**
 * @param {Field} field
 * @param {Sample[]} samples
 */
function changesOnAServer({ values }, samples) {
  const first = new Map();
  return samples.some(({ server }, n) => {
    if (!first.get(server)) first.set(server, values[n]);
    return values[n] !== undefined && values[n] !== first.get(server);
  });
}

/**
 * Returns the fields with the highest rank. Earlier parts of a rank outweigh later ones.
 * @param {Field[]} fields
 * @param {(field: Field) => (boolean | number)[]} rankOf
 */
function best(fields, rankOf) {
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
function disagree(one, other, read) {
  return (
    one.changes && one.values.some((value, n) => value && other.values[n] && read(one, n) !== read(other, n))
  );
}

/**
 * Whether the program assigns to anything with a field's name, or to an object around it.
 * @param {Field} field
 * @param {Syntax} syntax
 */
function isAssigned({ path }, syntax) {
  return syntax.nodes.flatMap(assignedBy).some((target) => {
    const named = target.type === "MemberExpression" ? target.property : target;
    return named.type === "Identifier" && path.includes(named.name);
  });
}

/**
 * @param {string} what
 * @param {Field} one
 * @param {Field} other
 */
function ambiguity(what, one, other) {
  const message = `Can't tell whether the ${what} is \`${one.name}\` or \`${other.name}\`. Rename the one that isn't.`;
  return problemAt(other.line, message);
}

/**
 * @param {number} line
 * @param {string} message
 * @returns {Mistake}
 */
const problemAt = (line, message) => ({ line, column: 0, message });

/** @param {Field} field */
const isNamedLikeRole = ({ word }) => ROLE_NAME.test(word) || FLAG_NAME.test(word);

/** @param {string} name */
const wordOf = (name) => name.toLowerCase().replace(/[^a-z\d]/g, "");
