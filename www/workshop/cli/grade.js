// Attacks one submission, at one stage or at each in turn until it fails one.

import { messageOf } from "../../package/cli/output.js";
import { attackWith, DEFAULT_SCHEDULES, DEFAULT_SEED } from "../program/coordinator.js";
import { encodeProgramLink } from "../program/link.js";
import { WORKSHOP_STAGES } from "../program/stages.js";

/** @import { Pool } from "../program/coordinator.js" */
/** @import { AttackOptions, Failure, Mistake, StageKey } from "../program/types" */

/**
 * Everything that a verdict depends on, apart from the program.
 * @typedef {object} Settings
 * @property {StageKey} stage
 * @property {boolean} findsHighest true to attack at the earlier stages first
 * @property {number} seed
 * @property {number} schedules
 * @property {number} [servers]
 */

/**
 * The result for one program. docs/teach-programs.md describes the fields.
 * @typedef {object} Grade
 * @property {"passed" | "broken" | "invalid" | "unfinished"} verdict
 * @property {StageKey} stage
 * @property {number} seed
 * @property {number} schedules
 * @property {Failure | null} failure
 * @property {Mistake | null} mistake
 * @property {Mistake[]} warnings
 * @property {string | null} link only the fragment, with its `#`
 * @property {StageKey | null} [highest]
 */

/** @typedef {Pick<AttackOptions, "signal" | "onProgress">} Control */

/**
 * Returns a grade that says nothing about a program yet.
 * @param {Settings} settings
 * @returns {Grade}
 */
export function unfinished({ stage, seed, findsHighest }) {
  const nothing = { schedules: 0, failure: null, mistake: null, warnings: [], link: null };
  return { verdict: "unfinished", stage, seed, ...nothing, ...(findsHighest && { highest: null }) };
}

/**
 * Grades a program, and never rejects. If the signal aborts, the grade is unfinished.
 * @param {Pool} pool
 * @param {string} source
 * @param {Settings} settings
 * @param {Control} control
 * @returns {Promise<Grade>}
 */
export async function grade(pool, source, settings, control) {
  if (!settings.findsHighest) return attackOnce(pool, source, settings, control);

  // A later stage doesn't repeat every check of an earlier one, so none can be skipped.
  let result = unfinished(settings);
  for (const stage of stagesOf(settings)) {
    const { highest } = result;
    result = await attackOnce(pool, source, { ...settings, stage }, control);
    if (result.verdict === "unfinished") return result;
    if (result.verdict !== "passed") return { ...result, highest };
    result.highest = stage;
  }
  return result;
}

/**
 * Returns the stages that a program has to pass, in order.
 * @param {Settings} settings
 */
export function stagesOf({ stage, findsHighest }) {
  return findsHighest ? WORKSHOP_STAGES.slice(0, WORKSHOP_STAGES.indexOf(stage) + 1) : [stage];
}

/**
 * Whether a grade credits a program with a pass on less than the full budget.
 * @param {Grade} grade
 * @param {Settings} settings
 */
export function isProvisional({ verdict, highest }, { schedules }) {
  return schedules < DEFAULT_SCHEDULES && (verdict === "passed" || Boolean(highest));
}

/**
 * @param {Pool} pool
 * @param {string} source
 * @param {Settings} settings
 * @param {Control} control
 * @returns {Promise<Grade>}
 */
async function attackOnce(pool, source, settings, { signal, onProgress }) {
  const { stage, seed, schedules, servers } = settings;
  const result = unfinished(settings);
  /** @type {AttackOptions["onProgress"]} */
  const follow = (progress) => {
    result.schedules = progress.schedules;
    onProgress?.(progress);
  };

  let run = "";
  try {
    const options = { seed, schedules, servers, signal, onProgress: follow };
    const { run: failing = "", ...outcome } = await attackWith(pool, { source, stage }, options);
    Object.assign(result, { schedules: 0 }, outcome);
    run = failing;
  } catch (error) {
    const mistake = { line: 0, column: 0, message: messageOf(error) };
    if (!signal?.aborted) Object.assign(result, { verdict: "invalid", schedules: 0, mistake });
  }

  return withLink(result, source, settings, run);
}

/**
 * Whether a link may claim a pass, which lets the page repeat the attack. A claim would reveal a teacher's seed, and can't
 * record a cluster size.
 * @param {Settings} settings
 */
export const isRepeatable = ({ seed, servers }) => seed === DEFAULT_SEED && !servers;

/**
 * Returns a grade with the link that the student gets.
 * @param {Grade} result
 * @param {string} source
 * @param {Settings} settings
 * @param {string} [run] the failing run's link
 * @returns {Grade}
 */
export function withLink(result, source, settings, run = "") {
  const { seed, schedules } = settings;
  const passed = result.verdict === "passed" && isRepeatable(settings) ? { seed, schedules } : null;
  try {
    return { ...result, link: `#${encodeProgramLink({ source, stage: result.stage, run, passed })}` };
  } catch {
    return result; // the program is too large for a link
  }
}
