// Holds playback after each new story caption for long enough that the user can read it.

/** @import { Caption, Frame } from "../../engine/types" */
/** @import { Player } from "./player.js" */

/** Reading speed in characters per second, as used for subtitles. `MIN_MS` is the minimum display time. */
const CHARACTERS_PER_SECOND = 17;
const MIN_MS = 2_000;

/**
 * Returns the time needed to read a caption, in milliseconds.
 * @param {string} text
 */
export function readingTime(text) {
  return Math.max(MIN_MS, (1_000 * text.length) / CHARACTERS_PER_SECOND);
}

export const NAME = "Consensus Playground";

/**
 * Returns the page title: the story's title, followed by any caveats about the run.
 * @param {string} title
 * @param {boolean} off
 * @param {boolean} added
 */
export function pageTitle(title, off, added) {
  const marks = [off ? "a rule is off" : "", added ? "a rule is added" : ""];
  return [title, ...marks, NAME].filter(Boolean).join(" · ");
}

/**
 * Describes how a run's rules differ from its protocol's, with one sentence for the rules that are off and
 * one for the added rules.
 * @param {Pick<Frame, "off" | "extra">} frame
 */
export function changedRules({ off, extra }) {
  /**
   * @param {string} head
   * @param {Frame["off"]} rules
   */
  const describe = (head, rules) =>
    rules.length > 0 ? [`${head} in this run: ${rules.map(({ words }) => words).join(" ")}`] : [];
  return [...describe("Off", off), ...describe("Added", extra)];
}

/**
 * The opening captions of a run with a rule off: a replay, or a continuation if the rule hasn't applied yet.
 */
export const WITHOUT = "Here's the same run again, without that rule.";
export const AHEAD = "The story continues from here, but with one rule switched off.";
/** The caption of such a run from its first violation to its ending, which gets the only headline. */
export const UNFOLDING = "A guarantee has just been broken. Watch what happens next.";

export class Captions {
  /**
   * The story's latest caption.
   * @type {Caption | null}
   */
  said = null;
  /** True once a run with a rule off has started. */
  hasForked = false;

  /** Leaves time for the current caption, because the user may not have seen it while playback was stopped. */
  readAgain() {
    this.said = null;
  }

  /** @param {Player} player */
  follow(player) {
    const { frame, isPlaying, hasTarget } = player;
    if (!frame) return;

    const said = frame.caption?.authored ? frame.caption : null;
    const isNew = !isSame(said, this.said);
    this.said = said;

    const forks = player.isWithoutRule && !this.hasForked;
    this.hasForked = player.isWithoutRule;

    // There is no need to wait if playback is stopped or heading for a target.
    if (!isPlaying || hasTarget) player.allowReading(0);
    else if (forks) player.allowReading(Math.max(readingTime(WITHOUT), readingTime(AHEAD)));
    else if (isNew && !player.isWithoutRule) player.allowReading(said ? readingTime(said.text) : 0);
  }
}

/**
 * @param {Caption | null} a
 * @param {Caption | null} b
 */
function isSame(a, b) {
  return a === b || (a?.position === b?.position && a?.text === b?.text);
}
