// Parses and checks the arguments of `attack`.

import { parseArgs } from "node:util";
import { expandWildcards } from "../../package/cli/wildcards.js";
import { DEFAULT_SCHEDULES, DEFAULT_SEED } from "../program/coordinator.js";
import { WORKSHOP_STAGES } from "../program/stages.js";
import { stagesOf } from "./grade.js";
import { STAGE_KEYS } from "./program-scenario.js";

/** @import { Settings } from "./grade.js" */

/**
 * @typedef {object} Options
 * @property {string[]} inputs the files, folders and links
 * @property {string} [column] the heading of the column that identifies the students in a list
 * @property {Settings} settings
 * @property {boolean} hasStage true if `--stage` was given
 * @property {number} [timeLimit] in seconds, where 0 means none
 * @property {string} page
 * @property {boolean} json
 * @property {string} [csv]
 * @property {string} [resume]
 */

const DEFAULT_STAGE = "retries";
const MAX_UINT32 = 2 ** 32 - 1;
const MAX_SERVERS = 12;
/** The longest delay that a timer can have, in seconds. */
const MAX_TIME_LIMIT = Math.floor((2 ** 31 - 1) / 1000);

/** In a class, a submission gets this long for each default budget, and at least a minute in all. */
const DEFAULT_TIME_LIMIT = 1_200;
const MIN_DEFAULT_TIME_LIMIT = 60;

const OPTIONS = {
  stage: { type: "string" },
  highest: { type: "boolean" },
  seed: { type: "string" },
  schedules: { type: "string" },
  servers: { type: "string" },
  "time-limit": { type: "string" },
  column: { type: "string" },
  page: { type: "string" },
  json: { type: "boolean" },
  csv: { type: "string" },
  resume: { type: "string" },
  help: { type: "boolean", short: "h" },
};

export const HELP = `usage: consensus-playground attack FILE|FOLDER|LINK... [OPTIONS]

Searches for a run that breaks each program, and prints its verdict. A file holds a program, a link to one, or a
class list with a link in each row. A folder holds one student's program.

  --stage NAME          ${STAGE_KEYS.join(", ")} (default: ${DEFAULT_STAGE})
  --highest             attack at each stage up to --stage, and stop at the first that doesn't pass
  --seed N              selects the schedules; the same seed gives the same result (default: ${DEFAULT_SEED})
  --schedules N         how many schedules to try; a pass with fewer is provisional (default: ${DEFAULT_SCHEDULES})
  --servers N           a fixed cluster size (default: the stage's sizes)
  --time-limit SECONDS  leave a program unfinished after this long, or never if 0
                        (default: ${DEFAULT_TIME_LIMIT} per ${DEFAULT_SCHEDULES} schedules and stage, in a class)
  --column HEADING      the column that identifies the students in a class list (default: their names)
  --page ADDRESS        the playground's URL, to print complete links
  --json                print the results as a JSON array
  --csv FILE.csv        also write the results to a spreadsheet, or update one that has the same options
  --resume FILE         record each result in FILE, and skip the programs that it already has

Exits with 0 if no failure was found, 1 if a program is broken, and 2 if one doesn't load or isn't finished.`;

/**
 * Returns the options, or null if the user asked for help.
 * @param {string[]} args
 * @returns {Options | null}
 */
export function readOptions(args) {
  const { values, positionals, tokens } = parsed(args);
  if (values.help) return null;

  const inputs = positionals.flatMap(expandWildcards);
  const { stage = DEFAULT_STAGE, highest = false, page = "", json = false, csv, resume, column } = values;
  const allowed = highest ? WORKSHOP_STAGES : STAGE_KEYS;
  if (!allowed.includes(stage))
    throw new Error(
      `--stage ${stage}: ${highest ? "--highest needs" : "expected"} one of ${allowed.join(", ")}`,
    );

  const number = (name, min, max) => {
    const text = values[name];
    if (text === undefined) return undefined;
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new Error(`--${name} ${text}: expected a whole number from ${min} to ${max}`);
  };
  const settings = {
    stage,
    findsHighest: highest,
    seed: number("seed", 0, MAX_UINT32) ?? DEFAULT_SEED,
    schedules: number("schedules", 1, MAX_UINT32) ?? DEFAULT_SCHEDULES,
    servers: number("servers", 1, MAX_SERVERS),
  };
  const timeLimit = number("time-limit", 0, MAX_TIME_LIMIT);

  if (inputs.length === 0) throw new Error(`attack needs at least one file or link\n\n${HELP}`);

  const stages = new Set(tokens.filter(({ name }) => name === "stage").map(({ value }) => value));
  if (stages.size > 1) throw new Error("--stage takes one stage; to attack at several, use --highest");

  const hasStage = stages.size > 0;
  return { inputs, column, settings, hasStage, timeLimit, page: page.replace(/#.*/s, ""), json, csv, resume };
}

/**
 * Returns the seconds that each submission of a class gets by default.
 * @param {Settings} settings
 */
export function defaultTimeLimit(settings) {
  const schedules = settings.schedules * stagesOf(settings).length;
  const seconds = Math.ceil((DEFAULT_TIME_LIMIT * schedules) / DEFAULT_SCHEDULES);
  return Math.min(MAX_TIME_LIMIT, Math.max(MIN_DEFAULT_TIME_LIMIT, seconds));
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
