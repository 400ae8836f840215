// The `attack` command, which searches for runs that break users' programs and prints a verdict for each.

import { parseArgs } from "node:util";
import { attackWith, DEFAULT_SCHEDULES, DEFAULT_SEED } from "../../program/coordinator.js";
import { encodeProgramLink } from "../../program/link.js";
import { FileError, location, readSource, STAGE_KEYS } from "./files.js";
import { annotate, messageOf, plain, print, printJson } from "./output.js";
import { THREADS } from "./threads.js";

/** @import { AttackOptions, Failure, Mistake, StageKey } from "../../program/types" */

/** @typedef {{ stage: StageKey, seed: number, schedules: number, servers?: number, page: string }} Settings */

/**
 * The result for one file, as `--json` prints it.
 * @typedef {object} Report
 * @property {string} file
 * @property {"passed" | "broken" | "invalid"} verdict
 * @property {StageKey} stage
 * @property {number} seed
 * @property {number} schedules
 * @property {Failure | null} failure
 * @property {Mistake | null} mistake
 * @property {string | null} link
 */

const DEFAULT_STAGE = "retries";
const EXIT_CODES = { passed: 0, broken: 1, invalid: 2 };
const MAX_UINT32 = 2 ** 32 - 1;
const MAX_SERVERS = 12;

const OPTIONS = {
  stage: { type: "string" },
  seed: { type: "string" },
  schedules: { type: "string" },
  servers: { type: "string" },
  page: { type: "string" },
  json: { type: "boolean" },
  help: { type: "boolean", short: "h" },
};

/** @param {number} count */
const formatCount = (count) => count.toLocaleString("en-GB");

/**
 * @param {number} count
 * @param {string} noun
 */
const counted = (count, noun) => `${formatCount(count)} ${noun}${count === 1 ? "" : "s"}`;

const HELP = `usage: consensus-playground attack FILE... [OPTIONS]

Searches for a run that breaks each program, and prints a verdict and a link.

  --stage NAME     ${STAGE_KEYS.join(", ")} (default: ${DEFAULT_STAGE})
  --seed N         selects the schedules; the same seed gives the same result (default: ${DEFAULT_SEED})
  --schedules N    how many schedules to try (default: ${DEFAULT_SCHEDULES})
  --servers N      a fixed cluster size (default: the stage's sizes)
  --page ADDRESS   the playground's URL, to print complete links
  --json           print the results as a JSON array

Exits with 0 if no failure was found, 1 if a program is broken, and 2 if one doesn't load.`;

/**
 * Attacks each file in turn. Returns the highest exit code.
 * @param {string[]} args
 */
export async function attack(args) {
  const { values, positionals: files } = parsed(args);
  if (values.help) {
    console.log(HELP);
    return 0;
  }
  const settings = settingsOf(values);
  if (files.length === 0) throw new Error(`attack needs at least one file\n\n${HELP}`);
  const reports = [];
  for (const file of files) {
    const report = await attackFile(file, settings);
    if (!values.json) printReport(report);
    reports.push(report);
  }
  if (values.json) printJson(reports);
  return Math.max(...reports.map(({ verdict }) => EXIT_CODES[verdict]));
}

/**
 * Parses the arguments, with shorter errors than those of `parseArgs`.
 * @param {string[]} args
 */
function parsed(args) {
  const result = parseArgs({ args, options: OPTIONS, strict: false, tokens: true });
  for (const { kind, name, rawName, value, inlineValue } of result.tokens) {
    if (kind !== "option") continue;
    if (!Object.hasOwn(OPTIONS, name)) throw new Error(`unknown option \`${rawName}\`\n\n${HELP}`);
    const isMissing = value === undefined || (!inlineValue && value.startsWith("--"));
    if (OPTIONS[name].type === "string" && isMissing) throw new Error(`${rawName} needs a value`);
    if (OPTIONS[name].type === "boolean" && !isMissing) throw new Error(`${rawName} doesn't take a value`);
  }
  return result;
}

/**
 * @param {Record<string, string | undefined>} values
 * @returns {Settings}
 */
function settingsOf(values) {
  const { stage = DEFAULT_STAGE, page = "" } = values;
  if (!STAGE_KEYS.includes(stage))
    throw new Error(`--stage ${stage}: expected one of ${STAGE_KEYS.join(", ")}`);
  const number = (name, min, max) => {
    const text = values[name];
    if (text === undefined) return undefined;
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new Error(`--${name} ${text}: expected a whole number from ${min} to ${max}`);
  };
  return {
    stage,
    seed: number("seed", 0, MAX_UINT32) ?? DEFAULT_SEED,
    schedules: number("schedules", 1, MAX_UINT32) ?? DEFAULT_SCHEDULES,
    servers: number("servers", 1, MAX_SERVERS),
    page: page.replace(/#.*/s, ""),
  };
}

/**
 * @param {string} file
 * @param {Settings} settings
 * @returns {Promise<Report>}
 */
async function attackFile(file, { stage, page, ...options }) {
  const { seed, servers } = options;
  const report = {
    file,
    verdict: "invalid",
    stage,
    seed,
    schedules: 0,
    failure: null,
    mistake: null,
    link: null,
  };
  try {
    const program = { source: readSource(file), stage };
    const result = await attackWith(THREADS, program, { ...options, onProgress: progressOf(file) });
    const { run = "", ...outcome } = result;
    Object.assign(report, outcome);
    // A link can't record the cluster size, so the page couldn't repeat such an attack.
    const passed = result.verdict === "passed" && !servers ? { seed, schedules: result.schedules } : null;
    report.link = `${page}#${encodeProgramLink({ ...program, run, passed })}`;
  } catch (error) {
    const mistake =
      error instanceof FileError ? error.mistake : { line: 0, column: 0, message: messageOf(error) };
    if (report.verdict === "invalid") report.mistake ??= mistake;
  }
  showProgress("");
  return report;
}

/**
 * @param {string} file
 * @returns {AttackOptions["onProgress"]}
 */
function progressOf(file) {
  return ({ phase, schedules, of }) => {
    const searching = `${formatCount(schedules)} of ${counted(of, "schedule")}`;
    showProgress(`${phase === "shrinking" ? "Shrinking a failure" : searching}: ${file}`);
  };
}

/**
 * Replaces the progress line, if standard error is a terminal.
 * @param {string} text
 */
function showProgress(text) {
  const { stderr } = process;
  if (!stderr.isTTY) return;
  stderr.cursorTo(0);
  stderr.write(plain(text).slice(0, (stderr.columns || 80) - 1));
  stderr.clearLine(1);
}

/** @param {Report} report */
function printReport({ file, stage, schedules, failure, mistake, link }) {
  const tried = counted(schedules, "schedule");
  if (mistake) {
    print(`ERROR ${location(file, mistake)}: ${mistake.message}`);
    annotate("error", file, mistake, mistake.message);
  } else if (failure) {
    const position = { line: failure.line, column: 0 };
    const summary = `“${failure.name}” is violated: ${failure.words}.`;
    print(`FAIL  ${location(file, position)}: ${summary}`);
    print(`      Found after ${tried} and shrunk to ${counted(failure.steps, "step")} (stage ${stage}).`);
    annotate("error", file, position, summary);
  } else print(`ok    ${file}: No failure in ${tried} (stage ${stage}).`);
  if (link) print(`      ${link}`);
}
