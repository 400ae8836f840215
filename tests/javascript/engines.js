// The real engine and the repository's scenarios, for unit tests.

import { readFileSync } from "node:fs";
import { loadEngine } from "../../scripts/build/engine.mjs";
import { listFiles } from "../../scripts/files.mjs";

export const root = new URL("../../", import.meta.url);

export const { Author, Run } = await loadEngine();

/** Opens a scenario from its text. */
export const open = async (text) => Run.fromText(text);

/** Returns the path and text of every scenario under a folder. */
export function scenarios(path) {
  return listFiles(new URL(path, root), ".scenario").map((name) => ({
    path: `${path}/${name}`,
    text: readFileSync(new URL(`${path}/${name}`, root), "utf8"),
  }));
}

/** Plays a run's first events, and returns their trace lines and the resulting fingerprint. */
export function played(run, events) {
  run.seek(events);
  const lines = run.lines(0, events);
  return { lines: lines.map((line) => line.trimEnd()), fingerprint: run.fingerprint() };
}

/**
 * Plays a script to its end and returns the number of known events, which may include one after the script.
 */
export function toScriptEnd(run) {
  run.toLink(false); // creating a link plays the whole script to get its fingerprint
  return run.lines(0, 2 ** 31).length;
}

/** An upper bound on the number of stops in a story. */
const MAX_STOPS = 100;

/** Plays until a pause that matches the predicate, or until the script ends. */
export function playTo(run, isThere) {
  for (let n = 0; n < MAX_STOPS; n += 1) {
    const { at, pause, scriptDone } = run.frame();
    if (scriptDone || (pause && isThere(pause))) return;
    if (pause) run.proceed();
    else run.run(at + 500_000);
  }
  throw new Error("the story never ends");
}
