// Puts the results of `attack` into words.

import { location } from "../../package/cli/files.js";
import { annotate, plain, print } from "../../package/cli/output.js";
import { DEFAULT_SCHEDULES } from "../program/coordinator.js";
import { WORKSHOP_STAGES } from "../program/stages.js";

/** @import { AttackOptions } from "../program/types" */
/** @import { Grade } from "./grade.js" */

/**
 * The result for one submission, as `--json` prints it.
 * @typedef {{ file: string, name: string, provisional: boolean } & Grade} Report
 */

const LABELS = { passed: "ok   ", broken: "FAIL ", invalid: "ERROR", unfinished: "LATER" };
const TOTALS = { passed: "passed", broken: "broken", invalid: "invalid", unfinished: "not finished" };
const INDENT = " ".repeat(LABELS.passed.length + 1);

/** @param {number} count */
const formatCount = (count) => count.toLocaleString("en-GB");

/**
 * @param {number} count
 * @param {string} noun
 */
const counted = (count, noun) => `${formatCount(count)} ${noun}${count === 1 ? "" : "s"}`;

const FULL_BUDGET = `the full budget is ${counted(DEFAULT_SCHEDULES, "schedule")}`;

/**
 * Describes a verdict in a sentence or two.
 * @param {Report} report
 */
export function describe({ verdict, stage, schedules, failure, mistake, provisional }) {
  if (mistake) return mistake.message;
  if (failure) {
    const violation = `“${failure.name}” is violated: ${failure.words}.`;
    return failure.twoLeaders ? `${failure.twoLeaders}. Then ${violation}` : violation;
  }

  const tried = `${counted(schedules, "schedule")} (stage ${stage})`;
  if (verdict !== "passed") return `Not finished: stopped after ${tried}.`;
  return `No failure in ${tried}.${provisional ? ` This pass is provisional: ${FULL_BUDGET}.` : ""}`;
}

/**
 * @param {Report} report
 * @param {{ isLink: boolean, showsLink: boolean }} options `isLink` is true if the program came from a link,
 *   so that its line numbers aren't those of a file
 */
export function printReport(report, { isLink, showsLink }) {
  const { file, name, verdict, stage, schedules, failure, mistake, warnings, highest, link, provisional } =
    report;
  const position = mistake ?? { line: failure?.line ?? 0, column: 0 };
  const where =
    isLink && position.line > 0 ? `${name}, program line ${position.line}` : location(name, position);
  print(`${LABELS[verdict]} ${where}: ${describe(report)}`);

  if (failure) {
    const steps = counted(failure.steps, "step");
    print(`${INDENT}Found after ${counted(schedules, "schedule")} and shrunk to ${steps} (stage ${stage}).`);
  }
  if ((mistake || failure) && !isLink) annotate("error", file, position, describe(report));

  for (const { line, message } of warnings)
    print(`${INDENT}Warning${line > 0 ? ` (line ${line})` : ""}: ${message}`);
  if (highest !== undefined && verdict !== "unfinished")
    print(`${INDENT}Highest stage passed: ${highest ?? "none"}${provisional ? " (provisional)" : ""}.`);
  if (link && showsLink) print(`${INDENT}${link}`);
}

/**
 * Prints how many submissions got each verdict, and how many reached each stage.
 * @param {Report[]} reports
 */
export function printTotals(reports) {
  const tally = (/** @type {[string, (report: Report) => boolean][]} */ groups) =>
    groups
      .map(([words, belongs]) => ({ words, count: reports.filter(belongs).length }))
      .filter(({ count }) => count > 0)
      .map(({ words, count }) => `${formatCount(count)} ${words}`)
      .join(", ");
  const verdicts = Object.entries(TOTALS).map(([key, words]) => [words, ({ verdict }) => verdict === key]);

  print("");
  print(`${counted(reports.length, "submission")}: ${tally(verdicts)}.`);

  const stages = [...WORKSHOP_STAGES.toReversed(), null].map((stage) => [
    stage ?? "none",
    ({ highest, verdict }) => highest === stage && verdict !== "unfinished",
  ]);
  if (tally(stages)) print(`Highest stage passed: ${tally(stages)}.`);
  if (reports.some(({ provisional }) => provisional)) print(`The passes are provisional: ${FULL_BUDGET}.`);
}

/**
 * Returns a function that shows an attack's progress.
 * @param {string} name
 * @returns {AttackOptions["onProgress"]}
 */
export function progressOf(name) {
  return ({ phase, schedules, of }) => {
    const searching = `${formatCount(schedules)} of ${counted(of, "schedule")}`;
    showProgress(`${phase === "shrinking" ? "Shrinking a failure" : searching}: ${name}`);
  };
}

/**
 * Replaces the progress line, if standard error is a terminal.
 * @param {string} text
 */
export function showProgress(text) {
  const { stderr } = process;
  if (!stderr.isTTY) return;
  stderr.cursorTo(0);
  stderr.write(plain(text).slice(0, (stderr.columns || 80) - 1));
  stderr.clearLine(1);
}
