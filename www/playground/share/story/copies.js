// Finds where a write was stored before it was lost or kept. Those copies decide its fate, but the feed only has a row
// for them in single-decree Paxos.

import { listed } from "../../../ui/format.js";
import { isWrite, MAX_STEPS } from "../../../views/player/story/key-steps.js";
import { goTo } from "./script.js";

/** @import { Cell, Frame } from "../../../engine/types" */
/** @import { StoryEvent } from "../../../views/player/story/key-steps.js" */
/** @import { Scratch } from "./script.js" */

/** @param {Cell} cell */
const isOpenWrite = ({ durable, chosen, plain, kind }) =>
  durable && !chosen && !plain && isWrite({ content: kind });

/**
 * Returns an event for each write that is lost, or is still uncommitted when a new leader takes over.
 * @param {Scratch} engine its cursor ends up where it was
 * @param {StoryEvent[]} events the key events up to the cursor
 * @param {Frame} end the frame at the cursor
 * @param {boolean} hasSlots true if a slot keeps its value when a later term proposes it again
 */
export async function copyEventsOf(engine, events, end, hasSlots) {
  /** @param {Cell} cell */
  const keyOf = ({ index, term, text }) => [index, hasSlots ? "" : term, text].join();

  const entries = await entriesAtStake(engine, events, end);
  const writes = entries.filter(({ cell }) => isOpenWrite(cell));
  const keys = [...new Set(writes.map(({ cell }) => keyOf(cell)))];

  const found = [];
  for (const key of keys.slice(-MAX_STEPS)) {
    const sightings = writes.filter(({ cell }) => keyOf(cell) === key);
    const event = await lastCopyEvent(engine, sightings[0], (cell) => cell.durable && keyOf(cell) === key);
    found.push({ ...event, mattersUntil: sightings.at(-1)?.frame.position });
  }

  await goTo(engine, end);
  return found;
}

/**
 * Returns the entries whose fate may be about to be decided, each with the frame that shows it, oldest first.
 * @param {Scratch} engine
 * @param {StoryEvent[]} events
 * @param {Frame} end
 */
async function entriesAtStake(engine, events, end) {
  const entries = [];
  for (const [n, { kind, position, servers, index }] of events.entries()) {
    // A winner may copy its log before it counts as elected, so what matters is who had a write when its election began.
    const next = events
      .slice(n + 1)
      .find((later) => ["election", "elected"].includes(later.kind) && later.servers[0] === servers[0]);
    const isTakeover = kind === "election" && next?.kind === "elected";
    if (!isTakeover && kind !== "truncated") continue;

    const frame = await frameAt(engine, position - 1);
    for (const { name, cells } of frame.nodes)
      for (const cell of cells)
        if (isTakeover || (name === servers[0] && cell.index === index)) entries.push({ cell, frame });
  }

  const overruled = end.nodes.flatMap(({ cells }) => cells.filter(({ conflicts }) => conflicts));
  return [...entries, ...overruled.map((cell) => ({ cell, frame: end }))];
}

/**
 * Returns the event in which the last of a write's holders stored it.
 * @param {Scratch} engine
 * @param {{ cell: Cell, frame: Frame }} write the holders are those in its frame
 * @param {(cell: Cell) => boolean} isCopy
 * @returns {Promise<StoryEvent>}
 */
async function lastCopyEvent(engine, { cell, frame }, isCopy) {
  const { index, chip, kind: content } = cell;
  /** @param {Frame} frame */
  const holdersIn = ({ nodes }) => nodes.filter(({ cells }) => cells.some(isCopy)).map(({ name }) => name);
  const holders = holdersIn(frame);

  let [before, after] = [0, frame.position];
  while (after - before > 1) {
    const middle = Math.floor((before + after) / 2);
    const then = holdersIn(await frameAt(engine, middle));
    if (holders.every((name) => then.includes(name))) after = middle;
    else before = middle;
  }

  const stored = await frameAt(engine, after);
  const servers = holdersIn(stored);
  const caption = `${listed(servers)} ${servers.length > 1 ? "have now stored" : "stores"} ${chip}.`;
  return { kind: "copied", at: stored.at, position: after, servers, index, content, caption, action: "" };
}

/**
 * @param {Scratch} engine
 * @param {number} position
 */
async function frameAt(engine, position) {
  const [, frame] = await engine.all([["seek", [position]], ["frame"]]);
  return /** @type {Frame} */ (frame);
}
