// Prepares a page's figures to be printed as static images. A figure that was never scrolled into view has
// nothing to print yet, so once the first figure has loaded the engine, the others are opened one by one
// while the browser is idle.

import { track } from "../../ui/pending.js";

/** @import { ConsensusPlayground } from "./element.js" */
/** @import { Figure } from "./figure.js" */

/**
 * The connected figures that haven't been opened yet.
 * @type {Set<ConsensusPlayground>}
 */
export const unopened = new Set();
/** How long to wait for the browser to be idle before opening a figure anyway, in milliseconds. */
const IDLE_TIMEOUT_MS = 2_000;

/**
 * Registers a newly opened figure for printing, then opens the next one.
 * @param {Figure} figure
 */
export async function preparePrint(figure) {
  unopened.delete(figure.host);
  const { printAsPicture } = await track(import("../../views/pictures/print.js"));
  if (figure.isConnected) figure.stopPrinting = printAsPicture(figure);
  const savesData = /** @type {*} */ (navigator).connection?.saveData;
  if (!savesData) whenIdle(openNext);
}

function openNext() {
  const [figure] = unopened;
  unopened.delete(figure);
  figure?.ready().catch(openNext); // a figure that fails displays its own error
}

/** @param {() => void} work */
function whenIdle(work) {
  if ("requestIdleCallback" in globalThis) requestIdleCallback(work, { timeout: IDLE_TIMEOUT_MS });
  else setTimeout(work, IDLE_TIMEOUT_MS / 10);
}
