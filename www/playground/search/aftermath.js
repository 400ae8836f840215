// Turns an internal violation into one that a client can see. It tries a series of simple continuations of
// the run until a client gets a wrong answer.

import { explainViolation } from "../../views/player/violation.js";

/** @import { Engine } from "../../engine/engine.js" */
/** @import { Frame } from "../../engine/types" */
/** @import { Impact } from "../../views/player/violation.js" */

/**
 * A scenario line, and how long to let the run continue after it, in microseconds.
 * @typedef {{ line: string, wait?: number }} Step
 */
/**
 * The moment at which a client is affected, and the engine's description of the steps that led there.
 * @typedef {{ frame: Frame, impact: Impact, text: string }} Aftermath
 */

/** How long to let a run continue with no actions, in microseconds. */
const MAX_IDLE = 4_000_000;
/** How often to check the run for a wrong answer, in microseconds. */
const CHECK_INTERVAL = 100_000;
/** The default wait after a step, which is long enough to elect a new leader. */
const AFTER_STEP = 800_000;
/** A wait that is long enough for a write to be answered. */
const ANSWERED = 100_000;
/** The lines that release the timers and messages that the search held back. */
const RELEASE = ["release timers", "release messages *"];

/**
 * Continues from a violation until a client is affected, and leaves the engine at that moment. If no
 * continuation affects a client, restores the original run and returns null.
 * @param {Engine} engine
 * @param {Frame} broken
 * @returns {Promise<Aftermath | null>}
 */
export async function findAftermath(engine, broken) {
  /** @type {string[]} */
  let descriptions = [];
  const aftermathIn = (/** @type {Frame} */ frame) => {
    const impact = explainViolation({ frame });
    return impact?.reachesClient ? { frame, impact, text: descriptions.join(" ") } : null;
  };

  const run = await engine.do("text");
  for (const steps of continuations(broken)) {
    await engine.do("seek", broken.position);
    for (const line of RELEASE) await act(engine, line);

    descriptions = [];
    let found = steps.length ? null : await advanceUntil(engine, MAX_IDLE, aftermathIn);
    for (const { line, wait = AFTER_STEP } of steps) {
      const text = found ? null : await act(engine, line); // The first step replaces the previous attempt.
      if (text === null) break;
      descriptions.push(text);
      found = await advanceUntil(engine, wait, aftermathIn);
    }
    if (found) return found;
  }

  await engine.open({ text: run }); // discard the last attempt
  await engine.do("seek", broken.position);
  return null;
}

/**
 * Advances the run until `find` returns a result or the time is up.
 * @template T
 * @param {Engine} engine
 * @param {number} time
 * @param {(frame: Frame) => T | null} find
 */
async function advanceUntil(engine, time, find) {
  let frame = /** @type {Frame} */ (await engine.do("frame"));
  for (let left = time; left > 0 && !find(frame) && !frame.ended; left -= CHECK_INTERVAL) {
    const [, next] = await engine.all([["run", [frame.at + CHECK_INTERVAL]], ["frame"]]);
    if (/** @type {Frame} */ (next).at === frame.at) break;
    frame = /** @type {Frame} */ (next);
  }
  return find(frame);
}

/**
 * Performs an action and returns the engine's description of it, or null if the action isn't possible.
 * @param {Engine} engine
 * @param {string} line
 */
async function act(engine, line) {
  try {
    const [, frame] = await engine.all([["act", [line]], ["frame"]]);
    return /** @type {Frame} */ (frame).told?.text ?? "";
  } catch {
    return null;
  }
}

/**
 * Returns the continuations to try, simplest first.
 * @param {Frame} frame
 * @returns {Step[][]}
 */
function continuations({ nodes, clients }) {
  const names = nodes.map(({ name }) => name);
  const all = clients.map(({ name }) => name).join(" ");
  const leaders = nodes.filter(({ up, kind }) => up && kind === "leading");
  const asked = leaders.map(({ name }, n) => {
    const client = clients[n % clients.length]?.name ?? "c1";
    return { line: `submit ${client} -> ${name} set x=${7 + n}` };
  });

  const heal = { line: "heal" };
  const cuts = names.map((name) => {
    const others = names.filter((other) => other !== name).join(" ");
    return { line: `partition ${name} | ${others} ${all}` };
  });
  const crashes = names.map((name) => ({ line: `crash ${name}` }));
  const save = { line: `submit ${clients[0]?.name ?? "c1"} -> leader set x=7` };

  /**
   * Makes an isolated server miss a committed entry and then compete for leadership. The longer it has waited
   * for a leader, the sooner it starts an election.
   * @param {Step} cut
   * @param {number} wait
   */
  const leaveOut = (cut, wait) => [
    { ...cut, wait },
    { ...save, wait: ANSWERED },
    { line: "crash leader", wait: 0 },
    { ...heal, wait: 2 * AFTER_STEP },
  ];

  return [
    [],
    asked,
    [heal],
    ...cuts.map((cut) => [cut]),
    ...crashes.map((crash) => [crash]),
    ...[AFTER_STEP / 4, AFTER_STEP].flatMap((wait) => cuts.map((cut) => leaveOut(cut, wait))),
  ];
}
