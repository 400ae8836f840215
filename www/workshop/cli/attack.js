// The `attack` command, which searches for runs that break users' programs and prints a verdict for each.
// Submissions are attacked one after another, each on all cores, and every result is printed as soon as it's
// known. Whatever happens to one submission, the others still get theirs.

import { refuseSameFile } from "../../package/cli/files.js";
import { print, printError, printJsonItem } from "../../package/cli/output.js";
import { Spreadsheet } from "./csv.js";
import { grade, isProvisional, unfinished, withLink } from "./grade.js";
import { Journal } from "./journal.js";
import { defaultTimeLimit, HELP, readOptions } from "./options.js";
import { readSubmissions } from "./submissions.js";
import { printReport, printTotals, progressOf, showProgress } from "./text.js";
import { THREADS } from "./threads.js";

/** @import { Grade, Settings } from "./grade.js" */
/** @import { Options } from "./options.js" */
/** @import { Submission } from "./submissions.js" */
/** @import { Report } from "./text.js" */

/**
 * @typedef {object} Grading
 * @property {Settings} settings
 * @property {number} timeLimit the seconds that each submission gets, or 0
 * @property {Journal | null} journal
 * @property {AbortSignal} interruption
 */

const EXIT_CODES = { passed: 0, broken: 1, invalid: 2, unfinished: 2 };
const SIGNALS = ["SIGINT", "SIGTERM"];

/**
 * Attacks each submission in turn. Returns the highest exit code.
 * @param {string[]} args
 * @param {string} version the package's version
 */
export async function attack(args, version) {
  const options = readOptions(args);
  if (!options) {
    console.log(HELP);
    return 0;
  }

  const { settings } = options;
  const submissions = await readSubmissions(options.inputs, options.column);
  const isClass = submissions.length > 1;
  const timeLimit = options.timeLimit ?? (isClass ? defaultTimeLimit(settings) : 0);
  protectInputs(options, submissions);
  const journal = options.resume === undefined ? null : new Journal(options.resume, settings, version);
  const sheet = options.csv === undefined ? null : new Spreadsheet(options.csv, settings);
  // A link has thousands of characters, which would bury a class's verdicts.
  const showsLink = !isClass || !(sheet || process.stdout.isTTY);
  warnAboutStages(options, submissions);
  warnAboutUnusedFlags(options, submissions, showsLink);

  /** @type {Report[]} */
  const reports = [];
  const endedBy = await interruptibly(async (interruption) => {
    for (const [n, submission] of submissions.entries()) {
      const { file, name, isLink, remark } = submission;
      const wasReached = !interruption.aborted;
      const result = await gradeSubmission(submission, { settings, timeLimit, journal, interruption });

      const link = result.link && options.page + result.link;
      const report = { file, name, ...result, link, provisional: isProvisional(result, settings) };
      if (remark) report.warnings = [{ line: 0, column: 0, message: `${remark}.` }, ...report.warnings];

      showProgress("");
      reports.push(report);
      sheet?.add(report, submission);
      if (options.json) printJsonItem(report, n, submissions.length);
      else if (wasReached) printReport(report, { isLink, showsLink });
    }
  });

  const isSaved = !sheet?.hasEarlier || updateSpreadsheet(sheet, Boolean(endedBy));
  if (isClass && !options.json) printSummary(reports, options, showsLink, isSaved);
  // A shell only stops its own loop if the command dies of the signal.
  if (endedBy) process.once("beforeExit", () => process.kill(process.pid, endedBy));
  return reports.reduce((code, { verdict }) => Math.max(code, EXIT_CODES[verdict]), 0);
}

/**
 * Throws if the spreadsheet or the journal is a file that the command reads, including one in a student's folder.
 * @param {Options} options
 * @param {Submission[]} submissions
 */
function protectInputs({ csv, resume }, submissions) {
  const inputs = [...new Set(submissions.map(({ file }) => file))];
  if (resume !== undefined) refuseSameFile(resume, inputs);
  if (csv !== undefined) refuseSameFile(csv, resume === undefined ? inputs : [...inputs, resume]);
}

/**
 * Updates a spreadsheet that has earlier results, unless the run was interrupted. Returns true if it did.
 * @param {Spreadsheet} sheet
 * @param {boolean} wasInterrupted
 */
function updateSpreadsheet(sheet, wasInterrupted) {
  if (wasInterrupted) {
    printError(`${sheet.file} wasn't changed, because the run was interrupted.`);
    return false;
  }

  const { added, replaced, kept, warnings } = sheet.update();
  printError(`Rows in ${sheet.file}: ${added} added, ${replaced} replaced, ${kept} kept.`);
  for (const warning of warnings) printError(`warning: ${warning}`);
  return true;
}

/**
 * @param {Submission} submission
 * @param {Grading} grading
 * @returns {Promise<Grade>}
 */
async function gradeSubmission({ name, source, mistake }, { settings, timeLimit, journal, interruption }) {
  if (source === undefined) return { ...unfinished(settings), verdict: "invalid", mistake };
  const recorded = journal?.find(source);
  // A journal's own link to a pass may contain the seed.
  if (recorded) return recorded.verdict === "passed" ? withLink(recorded, source, settings) : recorded;
  if (interruption.aborted) return unfinished(settings);

  const controller = new AbortController();
  const stop = () => controller.abort();
  const timer = timeLimit > 0 ? setTimeout(stop, 1000 * timeLimit) : undefined;
  interruption.addEventListener("abort", stop);

  const result = await grade(THREADS, source, settings, {
    signal: controller.signal,
    onProgress: progressOf(name),
  });

  interruption.removeEventListener("abort", stop);
  clearTimeout(timer);
  journal?.record(source, result);
  return result;
}

/**
 * Does some work, and lets it wind down if the user interrupts it. Returns the signal that did, if any.
 * @param {(interruption: AbortSignal) => Promise<void>} work
 * @returns {Promise<string | undefined>}
 */
async function interruptibly(work) {
  const controller = new AbortController();
  const interrupt = (/** @type {string} */ signal) => controller.abort(signal);
  for (const signal of SIGNALS) process.once(signal, interrupt);
  try {
    await work(controller.signal);
  } finally {
    for (const signal of SIGNALS) process.off(signal, interrupt);
  }
  return controller.signal.reason;
}

/**
 * Says which stage applies if the user may have expected another. A link's own stage is never used, because
 * the student chose it.
 * @param {Options} options
 * @param {Submission[]} submissions
 */
function warnAboutStages({ hasStage, settings: { stage, findsHighest } }, submissions) {
  const other = submissions.find((submission) => submission.stage && submission.stage !== stage);
  if (other && !hasStage && !findsHighest)
    printError(
      `Attacking at stage ${stage}, although ${other.name} was made at ${other.stage}. Use --stage to choose.`,
    );
}

/**
 * @param {Options} options
 * @param {Submission[]} submissions
 * @param {boolean} showsLink
 */
function warnAboutUnusedFlags({ column, page, csv, json }, submissions, showsLink) {
  // A file that couldn't be read may have been a list.
  if (column !== undefined && !submissions.some(({ isListed, mistake }) => isListed || mistake))
    printError("warning: --column has no effect without a class list");
  if (page && !showsLink && !json && csv === undefined)
    printError("warning: --page has no effect, because a class's links are only shown with --csv or --json");
}

/**
 * @param {Report[]} reports
 * @param {Options} options
 * @param {boolean} showsLink
 * @param {boolean} isSaved false if the spreadsheet wasn't updated
 */
function printSummary(reports, { csv, resume }, showsLink, isSaved) {
  printTotals(reports);
  if (csv && isSaved) print(`The results and their links are in ${csv}.`);
  if (!csv && !showsLink) print("For each submission's link, add --csv FILE.csv or --json.");
  if (resume && reports.some(({ verdict }) => verdict === "unfinished"))
    print("Run the same command again to continue, with a larger --time-limit if necessary.");
}
