// Prepares a shared run's scenario to be saved as a file. `verify` rejects a violation that the text doesn't expect.

import { Engine } from "../../engine/engine.js";
import { shareHost } from "../../engine/shared-host.js";
import { track } from "../../ui/pending.js";
import { toScriptEnd } from "./story/script.js";
import { checkSize } from "./story/size.js";

/** @import { Frame } from "../../engine/types" */

/** Matches a printed line that expects a violation. One is enough, however many invariants are violated. */
const EXPECTATION = /^(expect violation |(expect|until) violated\()/m;
/** Matches the end of a script. A line below its last stop would add a press to the story. */
const SCRIPT_END = /(?<=\n)(stop\n)?$/;
const SECOND = 1_000_000;

/**
 * Returns a printed scenario that expects the violation which its run has, if any.
 * @param {import("./story/script.js").Scratch} engine
 * @param {string} text
 */
export async function expectingViolation(engine, text) {
  if (EXPECTATION.test(text)) return text;

  await engine.open({ text });
  const [opening] = /** @type {Frame[]} */ (await engine.all([["frame"]]));
  const end = await toScriptEnd(engine);

  const [inScript] = end.checks.broken;
  if (inScript) return text.replace(SCRIPT_END, `expect violation ${inScript.key}\n$&`);

  // A scenario may open after its script has ended.
  const [later] = opening.checks.broken;
  const seconds = Math.ceil((opening.at - end.at) / SECOND);
  return later ? `${text}until violated(${later.key}) within ${seconds}s\n` : text;
}

/**
 * Does the same in an engine of its own. A scenario stays as it is if it can't be opened there, as a program's can't,
 * or if it has no room for another line.
 * @param {string} text
 */
export function scenarioText(text) {
  const engine = new Engine((alone) => shareHost(alone));
  const expecting = expectingViolation(engine, text)
    .then(checkSize)
    .catch(() => text);
  return track(expecting.finally(() => engine.close()));
}
