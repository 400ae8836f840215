// Attacks one submission, at one stage or until it finds the highest that the submission passes.

import { messageOf } from "../../package/cli/output.js";
import { attackWith } from "../program/coordinator.js";
import { encodeProgramLink } from "../program/link.js";
import { WORKSHOP_STAGES } from "../program/stages.js";

/** @import { Pool } from "../program/coordinator.js" */
/** @import { AttackOptions, Failure, Mistake, StageKey } from "../program/types" */

/**
 * Everything that a verdict depends on, apart from the program.
 * @typedef {object} Settings
 * @property {StageKey} stage
 * @property {boolean} findsHighest true to go on to the earlier stages if the program doesn't pass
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
  let result = await attackOnce(pool, source, settings, control);
  if (!settings.findsHighest) return result;
  // A failure is quick to find and a pass is slow, so going down takes one slow attack instead of up to five.
  let tried = result;
  for (const stage of WORKSHOP_STAGES.slice(0, WORKSHOP_STAGES.indexOf(settings.stage)).reverse()) {
    if (tried.verdict !== "broken") break;
    tried = await attackOnce(pool, source, { ...settings, stage }, control);
    // Report the lowest stage that fails, because the student has to pass it next.
    if (tried.verdict !== "passed") result = tried;
  }
  return { ...result, highest: tried.verdict === "passed" ? tried.stage : null };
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
  // A link can't record the cluster size, so the page couldn't repeat such an attack.
  const passed = result.verdict === "passed" && !servers ? { seed, schedules } : null;
  try {
    return { ...result, link: `#${encodeProgramLink({ source, stage, run, passed })}` };
  } catch {
    return result; // the program is too large for a link
  }
}
