// Explains what a page's tools have done to a scenario that was written inside it. The engine recognises the signs.

/** @import { Mangling } from "../../engine/types" */
/** @import { Mistakes } from "../../views/run/mistakes.js" */
/** @import { Figure } from "./figure.js" */

const USE_PRE = "If your site minifies HTML, put the scenario in `<pre>`.";

/** @type {Partial<Record<Mangling, string>>} what to add to the parser's error */
const ADVICE = {
  joined: `The scenario's lines may have been joined. ${USE_PRE}`,
  numbered: "A scenario's line can't start with a digit. Turn off line numbers for this code block.",
  prose:
    "The element's content is read as its scenario. It needs a closing tag, " +
    "and can only hold other text if the scenario is in `<pre hidden>`.",
};

/**
 * Returns what has happened to a figure's scenario, leaving out what can't happen where it was written.
 * @param {Figure} figure
 * @param {string} [written] the scenario, if it was written in the page
 * @returns {Promise<Mangling>}
 */
export async function manglingOf({ host, connection }, written) {
  if (!written) return "";
  const asking = connection.request((engine) => engine.call(0, [["mangling", [written]]]));
  // If the engine dies or the figure is removed, the run reports that itself.
  const [mangling = ""] = /** @type {Mangling[]} */ (await asking.catch(() => []));

  if (host.hasAttribute("text")) return mangling.endsWith("joined") ? mangling : "";
  return mangling.endsWith("joined") && host.querySelector("pre") ? "" : mangling;
}

/**
 * Adds the likely cause to the parser's error.
 * @param {Error} error
 * @param {Mangling} mangling
 */
export function addAdvice(error, mangling) {
  if (ADVICE[mangling]) error.message += `\n${ADVICE[mangling]}`;
}

/**
 * Describes the lines that a scenario has lost, although it has opened. A comment that ends with a single statement
 * may be just a comment, so readers aren't told about that.
 * @param {Mangling} mangling
 * @returns {Mistakes}
 */
export function lostLines(mangling) {
  const error = `This scenario's lines have been joined, so some of them are ignored. ${USE_PRE}`;
  const warning = `The end of this scenario's comment could be a line that was joined to it. ${USE_PRE}`;
  return {
    errors: mangling === "joined" ? [error] : [],
    warnings: mangling === "maybe-joined" ? [warning] : [],
  };
}
