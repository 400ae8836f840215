// The links that belong to the side products. Figures load this module too, so it leaves out the operator tools,
// whose one kind of link opens a mode and is registered with that mode in pages.js.

import { track } from "../ui/pending.js";
import { writePageUrl } from "../ui/urls.js";
import { isProgramLink } from "../workshop/program/address.js";

export { isProgramLink };

/** @typedef {import("../workshop/editor/figure-program.js").FigureProgram} FigureProgram */

/**
 * Returns the relative URL that opens a link in a side product's own page, or null if the main page opens it.
 * @param {string} link
 */
export const pageOfLink = (link) => (isProgramLink(link) ? writePageUrl(link) : null);

/** Loads the class that runs a program link in a figure. */
export async function loadFigureProgram() {
  const { FigureProgram } = await track(import("../workshop/editor/figure-program.js"));
  return FigureProgram;
}
