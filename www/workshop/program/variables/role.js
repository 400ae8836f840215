// Finds the variable that holds a server's role, and works out what its values mean.

import { truncate } from "../../../ui/format.js";
import { assignedBy } from "../syntax.js";
import { ambiguity, changesOf, disagree, highestRanked, OWNER, problemAt, wordOf } from "./fields.js";

/** @import { AnyNode } from "acorn" */
/** @import { Sample } from "../probe.js" */
/** @import { Syntax } from "../syntax.js" */
/** @import { Choice, Field } from "./fields.js" */

const ROLE_NAME = new RegExp(`^${OWNER}(?:role|state|status|mode)$`);
const FLAG_NAME = /^(?:is|am|iam)(?:leader|primary)$/;
const ROLE_CONSTANT = /^(?:role|state|status|k)?(\w+?)(?:role|state)?$/;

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

/**
 * Chooses the field that most likely holds the role, and reports a problem if there is none or it can't be read.
 * @param {Field[]} fields
 * @param {RoleReader} roles
 * @param {Syntax} syntax
 * @returns {Choice}
 */
export function chooseRole(fields, roles, syntax) {
  const namesARole = (/** @type {Field} */ field) => field.values.some((value) => roles.read(field, value));
  const varies = (/** @type {Field} */ field) => new Set(field.values.filter(Boolean)).size > 1;
  const everLeads = (/** @type {Field} */ field) => field.values.some((_, n) => roles.leads(field, n));

  const candidates = fields.filter(
    (one) => (one.values.some(Boolean) && isNamedLikeRole(one)) || (varies(one) && namesARole(one)),
  );
  // Each criterion only breaks the ties that the ones above it leave.
  const [field, ...equals] = highestRanked(candidates, (one) => [
    everLeads(one), // it marked some server as the leader
    namesARole(one), // at least one of its values can be read as a role
    one.changes, // it isn't an unused variable
    isNamedLikeRole(one), // its name suggests a role
    one.isInitial, // it exists when the server starts
    -one.path.length, // it's the least deeply nested
  ]);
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
  const isUnfinished = !fields.some(({ changes }) => changes);
  if (field.changes || assignsTo(syntax.nodes, field.path) || isUnfinished) return { field };
  const reason = `\`${field.name}\` is never assigned`;
  return { field, problem: problemAt(field.line, `Can't find the server's role: ${reason}. ${ROLE_ADVICE}`) };
}

/** Works out which role a value stands for, whether it's a word, a constant, a flag or a bare number. */
export class RoleReader {
  /**
   * @param {Field[]} fields
   * @param {Sample[]} samples
   * @param {Syntax} syntax
   */
  constructor(fields, samples, syntax) {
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

    /**
     * The fields that behave like a role, which only count if no field spells one.
     * @type {Map<Field, ReturnType<typeof valuesAfterElections>>}
     */
    this.observed = new Map();
    const changing = fields.filter(({ changes }) => changes);
    if (changing.some((field) => field.values.some((value) => this.read(field, value)))) return;

    // A count of votes can look like a role, but its value on the winner depends on the cluster's size.
    const increments = syntax.nodes.filter(isIncrement);
    for (const field of changing.filter(({ path }) => !assignsTo(increments, path.slice(-1))))
      this.observed.set(field, valuesAfterElections(field, samples));
  }

  /**
   * Returns the role that a field's value stands for, if any.
   * @param {Field} field
   * @param {string | undefined} value as JSON
   */
  read(field, value) {
    if (value === undefined) return undefined;

    const observed = this.observed.get(field);
    if (value === observed?.leading) return "leader";
    if (observed) return value === observed.following ? "follower" : "candidate";

    if (FLAG_NAME.test(field.word)) return { true: "leader", false: "follower" }[value];
    const word = value.startsWith('"') ? wordOf(value) : "";
    if (!isNamedLikeRole(field)) return ROLES.get(word);
    return ROLES.get(word) ?? this.constants.get(value) ?? INITIALS.get(word);
  }

  /**
   * Whether a field marks its server as the leader in one sample.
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
 * If a field marks the winner of every election in the probe, returns its JSON on the winner and on the others.
 * @param {Field} field
 * @param {Sample[]} samples
 */
function valuesAfterElections(field, samples) {
  /** @type {Map<string, string | undefined>} */
  const latest = new Map();
  const outcomes = samples.flatMap(({ server, phase }, n) => {
    latest.set(server, field.values[n]);
    return phase === "timeout" && samples[n + 1]?.phase !== phase ? [[...latest.values()]] : [];
  });

  const [first = []] = outcomes;
  const leading = first.find((value) => first.indexOf(value) === first.lastIndexOf(value));
  const following = first.find((value) => value !== leading);
  if (leading === undefined || following === undefined) return undefined;

  const hasOneWinner = (/** @type {Field["values"]} */ values) =>
    values.includes(leading) && values.filter((value) => value !== following).length === 1;
  const winners = new Set(outcomes.map((values) => values.indexOf(leading)));
  // A value that a server takes as soon as it times out marks a candidate.
  const wins = changesOf(field, samples).filter(({ after }) => after === leading);
  const needsVotes = wins.every(({ sample }) => sample.event === "message");
  return outcomes.every(hasOneWinner) && winners.size > 1 && needsVotes ? { leading, following } : undefined;
}

/**
 * Whether any of these nodes assigns to something with one of these names.
 * @param {AnyNode[]} nodes
 * @param {string[]} names
 */
function assignsTo(nodes, names) {
  return nodes.flatMap(assignedBy).some((target) => {
    const named = target.type === "MemberExpression" ? target.property : target;
    return named.type === "Identifier" && names.includes(named.name);
  });
}

/** @param {AnyNode} node */
const isIncrement = (node) =>
  node.type === "UpdateExpression" || (node.type === "AssignmentExpression" && node.operator === "+=");

/** @param {Field} field */
const isNamedLikeRole = ({ word }) => ROLE_NAME.test(word) || FLAG_NAME.test(word);
