// Recognises earlier editions of the programs that ship with the page. They only differ from today's in their
// comments and line breaks, so a link to one can open as the example that it was, without asking to be trusted.

import { EXAMPLES } from "./examples.js";
import { checksum } from "./link.js";
import { WORKSHOP } from "./workshop.js";

/** @param {string} key */
const example = (key) => EXAMPLES.find((one) => one.key === key)?.source;
/** @param {string} stage */
const step = (stage) => WORKSHOP.find((one) => one.stage === stage);

/** Today's programs, by the checksum of an earlier edition. */
const SUCCESSORS = new Map([
  ["0k2tguo", example("raft")],
  ["0z0tvor", example("paxos")],
  ["1wtar7w", example("primary-backup")],
  ["066vnim", example("viewstamped")],
  ["18e99fc", example("pbft")],
  ["025hbrc", step("elect")?.starter],
  ["0gfg3gy", step("elect")?.solution],
  ["19ziijd", step("replicate")?.solution],
  ["0e5celw", step("crashes")?.solution],
  ["1o42jnh", step("partitions")?.solution],
]);

/**
 * Returns today's edition of a shipped program, and any other program as it is. Forging a checksum gains nothing,
 * because the forged code is replaced.
 * @param {string} source
 */
export function currentEdition(source) {
  return SUCCESSORS.get(checksum(source)) ?? source;
}
