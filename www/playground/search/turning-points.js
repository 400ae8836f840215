// Finds the turning points of a run that violates an invariant, and builds the challenge in which the user
// looks for such a run.

import { explainViolation } from "../../views/player/violation.js";

/** @import { Engine } from "../../engine/engine.js" */
/** @import { Frame, RuleView } from "../../engine/types" */
/** @import { Impact } from "../../views/player/violation.js" */

/**
 * @typedef {object} TurningPoints
 * @property {number} first the starting position
 * @property {number | null} fork the position at which a disabled rule would first have applied
 * @property {string} wouldHave what that rule would have done
 * @property {number | null} broken the position of the violation
 * @property {Impact | null} impact the failure at that position
 */

/** The maximum number of steps in a shrunk run. */
const MAX_STEPS = 5_000;
/** The maximum number of moves in the challenge. */
const MAX_MOVES = 100;
/** Matches the lines of a scenario's header that describe the cluster. */
const SHAPE = /^(servers|clients|option|seed|network|link|disk|client-timeout|client-retries|preset) /;

/**
 * Returns the violation of the given invariant, or by default the one that a client would notice first.
 * @param {Frame} frame
 * @param {string} [invariant]
 */
export function violationOf({ checks: { broken } }, invariant) {
  return broken.find(({ key }) => !invariant || key === invariant) ?? null;
}

/**
 * Steps through a newly opened run until it violates an invariant.
 * @param {Engine} engine
 * @param {string[]} keys the rules that are off
 * @param {string} [invariant] the invariant to look for; any by default
 * @param {() => boolean} [isShown] returns false once another run has opened, to stop stepping
 * @returns {Promise<TurningPoints>}
 */
export async function turningPoints(engine, keys, invariant, isShown = () => true) {
  const { position } = await engine.do("frame");
  /** @type {TurningPoints} */
  const points = { first: position, fork: null, wouldHave: "", broken: null, impact: null };

  for (let n = 0; n < MAX_STEPS && !points.impact && isShown(); n++) {
    const [went, frame, rules] = /** @type {[boolean, Frame, RuleView[]]} */ (
      await engine.all([["step"], ["frame"], ["rules"]])
    );
    if (!went) break;

    const applied = rules.some(({ key, overridden }) => keys.includes(key) && overridden > 0);
    if (points.fork === null && applied) {
      points.fork = frame.position;
      points.wouldHave = await overridden(engine, frame.position);
    }

    points.broken = violationOf(frame, invariant)?.position ?? null;
    points.impact = points.broken === null ? null : explainViolation({ frame });
  }
  return points;
}

/**
 * Returns the explanation of what a disabled rule would have done in an event.
 * @param {Engine} engine
 * @param {number} position
 */
async function overridden(engine, position) {
  const { sentences } = await engine.do("explain", position);
  return sentences.find(({ verdict }) => verdict === "overridden")?.text ?? "";
}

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
