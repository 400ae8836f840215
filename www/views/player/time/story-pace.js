// Paces a story: playback waits while a caption is being read, and the screen time between two steps is limited. A
// stretch that would take too long is sped up evenly, or in manual mode its deliveries are grouped.

/** @import { Frame, Info } from "../../../engine/types" */
/** @import { Call } from "../../../engine/worker-host.js" */

/** How long a moment is shown on the step scale, in milliseconds, by itself and as a group of several. */
const STEP_MS = 900;
const GROUP_MS = 450;
/** The maximum length of a stretch in milliseconds, normally and when the leader changes. */
const MAX_MS = 3_800;
const ELECTION_MS = 4_500;

/**
 * The position of a story step, or any other position that playback heads for.
 * @typedef {{ line: number, at: number, position: number, moment: number, leader: string }} Mark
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

/**
 * Returns the story's next step. An accepted invitation counts as passed even if its action hasn't run yet.
 * @param {{ frame: Frame | null, info: Info | null }} moment
 */
export function nextStoryStep({ frame, info }) {
  /** @param {Info["story"][number]} step */
  const isAhead = ({ line, kind }) =>
    line > (frame?.line ?? 0) || (line === frame?.line && (kind !== "invite" || frame.pause !== null));
  return frame?.onStory ? info?.story.find(isAhead) : undefined;
}

export class Stretch {
  /**
   * @param {Mark} end
   * @param {Mark} here
   */
  constructor(end, here) {
    this.end = end;
    /** The remaining time, in milliseconds. */
    this.left = end.leader === here.leader ? MAX_MS : ELECTION_MS;
  }

  /**
   * Returns the speed-up needed to finish in the remaining time.
   * @param {number} usual how long the rest would take at normal speed, in milliseconds
   */
  speedUpFor(usual) {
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

export class StoryPace {
  /**
   * The known positions of story steps, by script line.
   * @type {Map<number, Mark>}
   */
  marks = new Map();
  /**
   * The position that playback is heading for, regardless of any story steps before it.
   * @type {Mark | null}
   */
  goal = null;
  /**
   * The stretch leading to `goal` or to the next story step, if its end is known.
   * @type {Stretch | null}
   */
  stretch = null;
  /** How much longer playback waits for the user to read a caption, in milliseconds. */
  toRead = 0;
  /** How long the current moment has been shown on the step scale, in milliseconds. */
  shownMs = 0;

  /**
   * Notes where some story steps are.
   * @param {number[]} lines
   * @param {Frame[]} frames the frame at each line
   */
  recordMarks(lines, frames) {
    for (const [n, line] of lines.entries()) this.marks.set(line, markOf(line, frames[n]));
  }

  /** @param {Mark | null} goal */
  headFor(goal) {
    this.goal = goal;
  }

  /** @param {number} ms how long playback should wait for the user to read */
  waitFor(ms) {
    this.toRead = ms;
  }

  /**
   * Lets some screen time pass.
   * @param {number} ms
   * @param {Frame} frame
   * @param {Info | null} info
   * @returns {boolean} false while the user is still reading
   */
  pass(ms, frame, info) {
    this.toRead -= ms;
    if (this.toRead > 0) return false;

    if (this.goal && frame.position >= this.goal.position && frame.at >= this.goal.at) this.goal = null;
    const end = this.goal ?? this.marks.get(nextStoryStep({ frame, info })?.line ?? -1);
    if (this.stretch?.end !== end) this.stretch = end ? new Stretch(end, markOf(-1, frame)) : null;

    this.stretch?.pass(ms);
    return true;
  }

  /**
   * Returns the call that moves on along the step scale, or null if this moment should stay for longer.
   * @param {number} ms the screen time since the last call
   * @param {Frame} frame
   * @param {boolean} onlyTurns true to skip everything but the turning points
   */
  nextMove(ms, frame, onlyTurns) {
    /** @type {Call} */
    const call = (!onlyTurns && this.groupedMove(frame)) || ["nextMoment", [onlyTurns]];
    this.shownMs += ms;
    if (this.shownMs < (call[0] === "nextMoment" ? STEP_MS : GROUP_MS)) return null;

    this.shownMs = 0;
    return call;
  }

  /**
   * Returns a call that passes several moments at once, if too many remain before the end of the stretch.
   * @param {Frame} frame
   * @returns {Call | null}
   */
  groupedMove(frame) {
    if (!this.stretch) return null;
    const { end, left } = this.stretch;
    if ((end.moment - (frame.told?.moment ?? 0)) * STEP_MS <= left) return null;

    const events = Math.ceil((end.position - frame.position) / Math.max(1, Math.floor(left / GROUP_MS)));
    const to = frame.position + Math.max(1, events);
    return to < end.position || end.line < 0
      ? ["seek", [Math.min(to, end.position)]]
      : ["seekLine", [end.line]];
  }
}
