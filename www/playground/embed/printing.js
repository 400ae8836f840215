// Prepares a page's figures to be printed as static images. A figure that was never scrolled into view has
// nothing to print yet, so once the first figure has loaded the engine, the others are opened one by one
// while the browser is idle.

import { track } from "../../ui/pending.js";

/** @import { ConsensusPlayground } from "./element.js" */
/** @import { Figure } from "./figure.js" */

/** What is printed in place of a figure that has nothing to show yet. */
export const UNLOADED_NOTE = "This figure hadn't loaded yet. Print again in a moment to include it.";
/** How long to wait for the browser to be idle before opening a figure anyway, in milliseconds. */
const IDLE_TIMEOUT_MS = 2_000;
/** A lazy iframe that is only loaded for printing misses the first of these. */
const PRINT_EVENTS = ["beforeprint", "afterprint"];

/**
 * The elements that are in the page.
 * @type {Set<ConsensusPlayground>}
 */
const elements = new Set();
/** @type {WeakMap<Figure, () => void>} the function that unregisters each figure from being printed */
const unregister = new WeakMap();

/** @param {ConsensusPlayground} element */
export function includeInPrint(element) {
  elements.add(element);
  for (const name of PRINT_EVENTS) addEventListener(name, openAll);
}

/** @param {ConsensusPlayground} element */
export function excludeFromPrint(element) {
  elements.delete(element);
  if (elements.size === 0) for (const name of PRINT_EVENTS) removeEventListener(name, openAll);
}

/**
 * Registers a newly opened figure for printing, then opens the next one.
 * @param {Figure} figure
 */
export async function preparePrint(figure) {
  const { printAsPicture } = await track(import("../../views/pictures/print.js"));
  if (figure.isConnected) unregister.set(figure, printAsPicture(figure));

  const savesData = /** @type {*} */ (navigator).connection?.saveData;
  if (!savesData) whenIdle(openNext);
}

/** @param {Figure} figure one that has been removed from the page */
export function stopPrinting(figure) {
  unregister.get(figure)?.();
}

/** Returns the elements that haven't tried to open their scenario yet. */
function unopened() {
  return [...elements].filter(
    ({ figure, failureNotice }) => !figure?.opener.opening && !failureNotice.isShown,
  );
}

function openNext() {
  const [element] = unopened();
  element?.ready().catch(openNext); // a figure that fails displays its own error
}

/** Browsers print without waiting, so these figures are only ready for the next attempt, as their placeholders explain. */
function openAll() {
  for (const element of unopened()) element.ready().catch(() => {});
}

/** @param {() => void} work */
function whenIdle(work) {
  if ("requestIdleCallback" in globalThis)
    requestIdleCallback(work, { timeout: IDLE_TIMEOUT_MS }); // optional API: checked first
  else setTimeout(work, IDLE_TIMEOUT_MS / 10);
}
