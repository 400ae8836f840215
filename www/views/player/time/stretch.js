// Limits the screen time between two story steps. A stretch that would take too long is sped up evenly, or in
// manual mode its deliveries are grouped. `Player.scout` asks the engine where the next step is.

/** @import { Frame, Info } from "../../../engine/types" */

/** The maximum length of a stretch in milliseconds, normally and when the leader changes. */
const MAX_MS = 3_800;
const ELECTION_MS = 4_500;

/**
 * The position of a story step. A mark can also be an arbitrary position, with a time limit (`within`) for
 * reaching it.
 * @typedef {{ line: number, at: number, position: number, moment: number, leader: string,
 *   within?: number }} Mark
 */

/**
 * @param {number} line
 * @param {Frame} frame the frame in which the step is shown
 * @returns {Mark}
 */
export function markOf(line, { at, position, told, nodes }) {
  const leader = nodes.find(({ up, kind }) => up && kind === "leading");
  return {
    line,
    at,
    position,
    moment: told?.moment ?? 0,
    leader: leader ? `${leader.name} ${leader.term}` : "",
  };
}

/**
 * Returns the story lines after `from`, up to and including the next pause.
 * @param {Info["story"]} story
 * @param {number} from
 */
export function linesAfter(story, from) {
  const ahead = story.filter(({ line }) => line > from);
  const wait = ahead.findIndex(({ kind }) => kind !== "caption");
  return ahead.slice(0, wait < 0 ? undefined : wait + 1).map(({ line }) => line);
}

export class Stretch {
  /**
   * @param {Mark} end
   * @param {Mark} here
   */
  constructor(end, here) {
    this.end = end;
    /** The remaining time, in milliseconds. */
    this.left = end.within ?? (end.leader === here.leader ? MAX_MS : ELECTION_MS);
  }

  /**
   * Returns the speed-up needed to finish in the remaining time.
   * @param {number} usual how long the rest would take at normal speed, in milliseconds
   */
  hurry(usual) {
    return Math.max(1, usual / Math.max(1, this.left));
  }

  /**
   * Deducts elapsed screen time.
   * @param {number} ms
   */
  pass(ms) {
    this.left = Math.max(0, this.left - ms);
  }
}
