// Prepares a shared run's scenario to be saved as a file. `verify` rejects a violation that the text doesn't expect.

import { Engine } from "../../engine/engine.js";
import { outlineOf } from "../../engine/scenario.js";
import { shareHost } from "../../engine/shared-host.js";
import { track } from "../../ui/pending.js";
import { toScriptEnd } from "./story/script.js";
import { editedWithinLimits } from "./story/size.js";

/** @import { Frame } from "../../engine/types" */

const SECOND = 1_000_000;

/**
 * Returns a printed scenario that expects the violation which its run has, if any.
 * @param {import("./story/script.js").Scratch} engine
 * @param {string} text
 */
export async function expectingViolation(engine, text) {
  // One expectation is enough, however many invariants are violated.
  if ((await outlineOf(engine, text)).violations.length > 0) return text;

  await engine.open({ text });
  const [opening] = /** @type {Frame[]} */ (await engine.all([["frame"]]));
  const end = await toScriptEnd(engine);

  const [inScript] = end.checks.broken;
  if (inScript) return editedWithinLimits(engine, text, [{ add: [{ expectViolation: inScript.key }] }]);

  // A scenario may open after its script has ended.
  const [later] = opening.checks.broken;
  const within = Math.ceil((opening.at - end.at) / SECOND) * SECOND;
  return later ? editedWithinLimits(engine, text, [{ add: [{ untilViolated: [later.key, within] }] }]) : text;
}

/**
 * Does the same in an engine of its own. A scenario stays as it is if it can't be opened there, as a program's can't,
 * or if it has no room for another line.
 * @param {string} text
 */
export function scenarioText(text) {
  const engine = new Engine((alone) => shareHost(alone));
  const expecting = expectingViolation(engine, text).catch(() => text);
  return track(expecting.finally(() => engine.close()));
}
