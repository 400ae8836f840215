// Opens whatever a link leads to: a mode, a lesson, a run or a program. A link that was altered on its way
// here is first repaired by the engine, whose parser the CLI uses too.

import { lessonNamed } from "../../content/scenarios.js";
import { pageOfLink } from "../../side-products/links.js";
import { RULE_OFF } from "./shown-lesson.js";

/** @import { Page } from "../modes/types" */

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
 * @param {Pick<Page["engine"], "send">} engine
 * @param {string} pasted
 */
export async function repaired(engine, pasted) {
  if (READY.some((form) => form.test(pasted))) return pasted;
  const [link] = await engine.send([["repairLink", [pasted]]]);
  return String(link);
}

/**
 * Opens a link. If that fails, the page shows why, and the link stays in the address bar.
 * @param {Pick<Page, "address" | "engine" | "modes" | "lesson" | "open" | "fail" | "reportErrors">} page
 * @param {string} pasted the part of the URL after the #
 */
export async function openLink(page, pasted) {
  const { address, modes, lesson } = page;
  address.protect(pasted);
  const elsewhere = pageOfLink(pasted);
  // Replace the history entry, or Back would redirect again.
  if (elsewhere) return location.replace(elsewhere);
  const link = await repaired(page.engine, pasted).catch((error) => {
    page.fail("Couldn't open this link", error);
    return null;
  });
  const named = link !== null && (await lessonNamed(link.replace(RULE_OFF, "")));
  if (link === null || address.protectedLink !== pasted) return; // the user may have moved on in the meantime
  const mode = modes.linked(link);
  if (mode) {
    address.unprotect(pasted);
    await modes.open(mode, link);
  } else if (named) {
    const opening = lesson.open(named.key, named.step, false).then(async (isOpen) => {
      if (isOpen && link.endsWith(RULE_OFF)) await lesson.switchRuleOff();
      if (isOpen) address.unprotect(pasted);
    });
    await page.reportErrors(opening);
  } else if (await page.open({ link }, false)) address.unprotect(pasted);
}
