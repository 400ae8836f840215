// Opens whatever a link leads to: a mode, a lesson, a run or a program. A link that was altered on its way
// here is first repaired by the engine, whose parser the CLI uses too.

import {
  findLesson,
  lesson as lessonText,
  openingScenario,
  parseLessonAddress,
  puzzleKeys,
} from "../../content/scenarios.js";
import { outlineOf } from "../../engine/scenario.js";
import { pageOfLink } from "../../side-products/links.js";
import { RULE_OFF } from "./shown-lesson.js";

/** @import { Page } from "../modes/types" */
/** @import { Navigation } from "./router.js" */

/**
 * Links that don't have to wait for the engine to repair them, so that their content can load alongside it.
 * Runs and plans are repaired when they open anyway.
 */
const READY = [
  /^[a-z\d-]*[a-z](\/\d+)?(\/off)?$/, // a lesson, or a mode's name
  /^([a-z\d-]+\.)?\d[\w-]{8,}$/, // a run
  /^rules(\/[a-z\d-]+)+$/, // a protocol's sheet, or a rule's story
  /^text\d*=/,
  /^plan\/[\w=,./-]*$/,
];

/**
 * Returns a link in the form in which the page writes it. Throws if it's from a newer edition of a game.
 * @param {Page["connection"]} connection
 * @param {string} pasted
 */
export async function repaired(connection, pasted) {
  if (READY.some((form) => form.test(pasted))) return pasted;
  const [link] = await connection.request((host) => host.call(0, [["repairLink", [pasted]]]));
  return String(link);
}

/** @param {Navigation} to */
export const openFrontPage = (to) => to.open({ text: openingScenario() }, { plays: true });

/**
 * @param {Pick<Page, "connection" | "modes" | "lesson">} page
 * @param {string} pasted the part of the URL after the #
 * @param {Navigation} to
 */
export async function openLink({ connection, modes, lesson }, pasted, to) {
  const elsewhere = pageOfLink(pasted);
  // An entry that already holds the link is replaced, or Back would redirect again.
  if (elsewhere) return to.entry === "new" ? location.assign(elsewhere) : location.replace(elsewhere);

  to.failure = "Couldn't open this link";
  const link = await repaired(connection, pasted);
  to.failure = "";

  const mode = modes.nameForLink(link);
  if (mode) return modes.enter(to, mode, link);

  const named = await parseLessonAddress(link.replace(RULE_OFF, ""));
  if (!named) return to.memory.run?.source ? to.open(to.memory.run.source) : openRun(to, link);

  await lesson.open(to, named.key, named.step);
  if (link.endsWith(RULE_OFF)) await lesson.switchRuleOff();
}

/**
 * Opens a link to a run. An attempt at one of the course's puzzles counts as that lesson, so the user can solve it from there.
 * @param {Navigation} to
 * @param {string} link
 */
async function openRun(to, link) {
  const run = await to.load({ link });
  const { key = "" } = findLesson({ title: run.info?.title }) ?? {};

  // A teacher may have changed a puzzle and kept its title.
  if (run.cameWithAttempt && puzzleKeys().includes(key)) {
    const [original, own] = [await outlineOf(run, await lessonText(key)), await outlineOf(run, run.text)];
    if (original.task === own.task) run.source = { link, lesson: key };
  }
  await to.show(run);
}
