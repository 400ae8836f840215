// Replaces www/workers.js in the single-file build, where workers start from a script embedded in the HTML.

import { engineText } from "./engine-text.js";

/** The blob: URL of the worker script, created on first use. */
let address = "";

/** @param {string} name the path of the worker's module, relative to www */
function start(name) {
  const source = document.getElementById("worker").textContent;
  const engines = { engine: engineText("engine"), files: engineText("files"), plan: engineText("plan") };
  address ||= URL.createObjectURL(
    new Blob([`globalThis.packedEngines = ${JSON.stringify(engines)};\n`, source], {
      type: "text/javascript",
    }),
  );
  return new Worker(address, { type: "module", name });
}

export const startEngineWorker = () => start("engine/worker.js");
export const startSearchWorker = () => start("playground/search/search-worker.js");
export const startAuthorWorker = () => start("views/panel/editor/author-worker.js");
export const startPlanWorker = () => start("operator/planner/worker.js");
export const startHistoryWorker = () => start("operator/histories/worker.js");

/** A file has no origin that other pages could share a worker with, so each page starts its own. */
export function shareEngineWorker() {
  throw new Error("This file can't share its engine.");
}

export function startProgramWorker() {
  throw new Error("This file doesn't include the interpreter that runs programs.");
}
