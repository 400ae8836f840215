// Finds the commands in a sentence, and looks up what has become of them in a frame.

import { stateOfEntry } from "../draw/entry.js";
import { openAnswers } from "./story/picture-answers.js";

/** @import { EntryState } from "../draw/entry.js" */
/** @import { Frame, SentencePart } from "../engine/types" */

/**
 * Returns the state of a command such as `x=1`, or null if it has none to show.
 * @typedef {(command: string) => EntryState | null} CommandStates
 */

/** Matches a write, as authors and the engine name it. */
const COMMAND = /\b([a-z]\w*=\w+)/;
/** A retried command can have several entries. It is in the first of these states that any of them has. */
const PRECEDENCE = /** @type {const} */ (["committed", "uncommitted", "conflicts"]);

/**
 * Splits a text at its commands.
 * @param {string} text
 */
export function splitAtCommands(text) {
  return text.split(COMMAND).map((part, n) => ({ text: part, isCommand: n % 2 === 1 }));
}

/**
 * Returns the states of a frame's commands. A command has no state if none of the frame's logs has it.
 * @param {Frame | null | undefined} frame
 * @returns {CommandStates}
 */
export function commandStates(frame) {
  if (!frame) return () => null;
  if (!frame.sides) return (command) => stateIn(frame, command);
  const { sides } = frame;
  return (command) => {
    const [first, ...others] = sides.map((side) => stateIn(side, command));
    return others.every((state) => state === first) ? first : null;
  };
}

/**
 * Returns the states that the engine gave to the commands in its sentences. Unlike a frame, these still know about
 * an entry that every server has discarded.
 * @param {SentencePart[]} parts
 * @returns {CommandStates}
 */
export function statesInParts(parts) {
  const entries = parts.filter((part) => part.kind === "entry");
  return (command) => entries.find(({ text }) => text === command)?.state ?? null;
}

/**
 * @param {Frame} frame
 * @param {string} command
 * @returns {EntryState | null}
 */
function stateIn(frame, command) {
  const isIt = (/** @type {{ chip: string }} */ { chip }) => chip === command;
  const requests = frame.clients.flatMap(({ ops }) => ops.filter(isIt));
  // The sentence could mean any of several identical requests.
  if (requests.length > 1 && requests.some(({ outcome }) => outcome !== "ok")) return null;
  const copies = frame.nodes.flatMap(({ cells }) => cells.filter(isIt));
  // Anything that no server knows yet could give away the answer to the story's question.
  if (openAnswers(frame).length > 0)
    return copies.some(({ chosen, committed }) => chosen && committed) ? "committed" : null;
  const states = copies.map(stateOfEntry);
  const held = PRECEDENCE.find((state) => states.includes(state));
  return held ?? (frame.nodes.some(({ lost }) => lost?.cells.some(isIt)) ? "discarded" : null);
}
