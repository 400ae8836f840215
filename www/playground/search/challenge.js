// Builds the challenge in which the user looks for a run that violates an invariant.

/** @import { RuleView } from "../../engine/types" */

/** The maximum number of moves in the challenge. */
const MAX_MOVES = 100;
/** Matches the lines of a scenario's header that describe the cluster. */
const SHAPE = /^(servers|clients|option|seed|network|link|disk|client-timeout|client-retries|preset) /;

/**
 * Returns the challenge scenario, in which the user tries to violate an invariant with some rules off.
 * @param {string} text the run whose cluster settings are copied
 * @param {RuleView[]} rules
 * @param {string} protocol the protocol's display name
 */
export function challenge(text, rules, protocol) {
  const [header] = text.split("\n\n", 1);
  const lines = header.split("\n");
  const keys = rules.map(({ key }) => key);
  return [
    "consensus 1",
    `title "Break it yourself: ${protocol} without ${keys.join(", ")}"`,
    ...lines.filter((line) => line.startsWith("protocol ")),
    ...lines.filter((line) => SHAPE.test(line)),
    ...keys.map((key) => `without ${key}`),
    "",
    "hold timers",
    "hold messages *",
    `goal "Make the cluster break a guarantee." until violations > 0 within ${MAX_MOVES} moves`,
    "",
  ].join("\n");
}
