// Asks the engine about a scenario's text, or has the engine change it. The page never reads or writes that text itself.

/** @import { Edit, Edited, Outline } from "./types" */
/** @typedef {{ all: (calls: import("./worker-host.js").Call[]) => Promise<unknown[]> }} AnyEngine */

/**
 * @param {AnyEngine} engine
 * @param {string} text
 */
export async function outlineOf(engine, text) {
  const [outline] = await engine.all([["outline", [text]]]);
  return /** @type {Outline} */ (outline);
}

/**
 * @param {AnyEngine} engine
 * @param {string} text
 * @param {Edit[]} edits
 */
export async function edited(engine, text, edits) {
  const [result] = await engine.all([["edited", [text, edits]]]);
  return /** @type {Edited} */ (result);
}
