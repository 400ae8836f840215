// Decides whether an earlier row of a spreadsheet belongs to the assignment that is being graded.

import { decodeProgramLink } from "../program/link.js";
import { isRepeatable, stagesOf } from "./grade.js";
import { textOf } from "./rows.js";

/** @import { Settings } from "./grade.js" */
/** @import { Row } from "./rows.js" */

/**
 * Returns the command that grades with these settings, which each row records.
 * @param {Settings} settings
 */
export function commandOf({ stage, findsHighest, seed, schedules, servers }) {
  const optional = `${findsHighest ? " --highest" : ""}${servers ? ` --servers ${servers}` : ""}`;
  return `attack --stage ${stage} --seed ${seed} --schedules ${schedules}${optional}`;
}

/**
 * Returns how a row was graded differently, such as `with --stage elect`, or null if nothing in it shows a difference.
 * @param {Row} row
 * @param {Settings} settings
 */
export function differenceOf(row, settings) {
  if (!recordsCommand(row)) return differenceInResult(row, settings);

  const [then, now] = [textOf(row.command), commandOf(settings)].map(
    (command) => new Set(command.trim().split(/ (?=--)/)),
  );
  const [dropped, added] = [then.difference(now), now.difference(then)];
  if (dropped.size > 0) return `with ${[...dropped].join(" ")}`;
  return added.size > 0 ? `without ${[...added].join(" ")}` : null;
}

/** @param {Row} row */
export const recordsCommand = (row) => textOf(row.command ?? "") !== "";

/**
 * For a row that doesn't record its command, returns why these settings can't have given its result. An empty cell
 * shows nothing.
 * @param {Row} row
 * @param {Settings} settings
 */
function differenceInResult(row, settings) {
  const [verdict, stage, invariant] = [row.verdict, row.stage, row.invariant].map(textOf);
  if (verdict === "") return null; // a teacher's own row, such as a total

  const schedules = Number(textOf(row.schedules));
  // A teacher may have overruled a failure by changing only the verdict.
  const isPass = verdict === "passed" && invariant === "" && schedules > 0;

  if (textOf(row.highest ?? "") !== "" && !settings.findsHighest) return "with --highest";
  if (!("highest" in row) && settings.findsHighest) return "without --highest";

  // Only a pass gets to the last stage and uses the whole budget.
  const stages = isPass ? [settings.stage] : stagesOf(settings);
  if (stage !== "" && !stages.some((key) => key === stage)) return `at stage ${stage}`;
  if (isPass && schedules !== settings.schedules) return `with --schedules ${schedules}`;
  if (schedules > settings.schedules) return `with more than ${settings.schedules} schedules`;

  return isPass && hasOtherSeed(textOf(row.link), settings) ? "with another --seed or --servers" : null;
}

/**
 * Whether the link to a pass rules out these settings. It only claims the pass if the page can repeat the attack.
 * @param {string} link
 * @param {Settings} settings
 */
function hasOtherSeed(link, settings) {
  try {
    const { passed } = decodeProgramLink(link);
    return passed ? passed.seed !== settings.seed || Boolean(settings.servers) : isRepeatable(settings);
  } catch {
    return false; // the row has no usable link
  }
}
