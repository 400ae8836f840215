// Decides what the story's main button does. It always offers something: the next step, an action to try or
// another lesson.

import { awaitsGoal, awaitsResult } from "../consequences.js";

/** @import { Frame } from "../../../engine/types" */
/** @import { Story } from "./story.js" */

/**
 * @typedef {object} Offer
 * @property {string} kind `proceed`, `play`, `halt`, `skip`, `ahead`, `moment`, `return`, `act`, `lesson`,
 *   `again`, `rewatch`, `breaks`, `cards`, or a kind defined by a mode's `acts`
 * @property {string} words the button's label
 * @property {boolean} lit true if the button is highlighted as the recommended action
 * @property {boolean} [isPlain] true if the button looks like a link, because the real choices are elsewhere
 * @property {boolean} [isDestructive] true if an accidental press would do damage
 */

/**
 * The next lesson, or the question at the end of the chapter.
 * @typedef {{ key: string, title: string, isQuestion?: boolean, words?: string }} NextLesson
 */

/**
 * The state that determines the offer.
 * @typedef {object} OfferContext
 * @property {Story} story
 * @property {Frame} frame
 * @property {boolean} [byHand] true in manual mode
 * @property {boolean} isPlaying true during playback
 * @property {string} [away] the label of the back button, if the user came here from another run
 * @property {NextLesson | null} [next]
 * @property {boolean} [hasActed] true if the user has acted in the run
 * @property {boolean} [isReacting] true if playback is heading for an action's result, even if it is held
 * @property {boolean} [searches] true if a search for violations is available
 */

/** The button's labels while a run is replayed without a rule. */
export const WITHOUT_RULE = { skip: "Skip to the damage", restore: "Switch it on again" };

/**
 * @param {OfferContext} context
 * @returns {Offer}
 */
export function offerOf(context) {
  const { story, frame, isPlaying, away = "", next = null } = context;
  const { pause, onStory } = story;
  const isOver = onStory && story.isOver;

  if (!away && frame.attempt) return offerInPuzzle(context, frame.attempt);
  if (away) return offer("return", away, !isPlaying);
  if (!onStory && frame.storyWaits && frame.off.length > 0 && !context.hasActed)
    return offerWithoutRule(context);

  if (isOver && next && !story.isFree)
    return offer("lesson", next.words ?? (next.isQuestion ? "Go to the question" : "Next lesson"), true);
  if (onStory && pause && !isOver) return offerAt(pause);
  if (story.isFree || (!isOver && !story.hasMoreSteps)) return offerInOwnRun(context);
  if (isOver) return offer("again", "Watch again", true);
  return isPlaying ? offer("skip", "Skip", false) : offer("play", "Next", true);
}

/**
 * Returns the offer at a story pause. At a question, the button skips answering.
 * @param {NonNullable<Frame["pause"]>} pause
 * @returns {Offer}
 */
export function offerAt({ kind, text }) {
  if (kind === "ask") return offer("proceed", "Just show me", false);
  if (kind === "goal") return offer("play", "Let time run", false);
  return offer("proceed", kind === "invite" ? text : "Next", true);
}

/**
 * Returns the offer while a story is replayed without a rule.
 * @param {OfferContext} context
 * @returns {Offer}
 */
function offerWithoutRule({ frame, isPlaying, story, searches }) {
  if (isPlaying) return offer("ahead", WITHOUT_RULE.skip, false);
  if (!frame.scriptDone && !frame.pause) return offer("play", "Resume", true);

  // A rule that the user chose may make no difference to this run.
  const isInvited = story.last?.pause?.does === "without";
  if (searches && !isInvited && !frame.harm) return offer("breaks", "What breaks?", true);
  return offer("return", WITHOUT_RULE.restore, true);
}

/**
 * Returns the offer in a run that the user controls.
 * @param {OfferContext} context
 * @returns {Offer}
 */
function offerInOwnRun({ frame, isPlaying, byHand, isReacting, searches }) {
  if (frame.ended) return offer("again", "Start again", true);
  if (byHand) return isPlaying ? offer("halt", "Pause", false) : offer("moment", "Next", true);

  const { next: act, seeksHarm } = frame.outcome ?? {};
  if (act && isReacting) return offer("ahead", seeksHarm ? WITHOUT_RULE.skip : "Skip ahead", false);
  if (!isPlaying && (!act || awaitsResult(frame))) return offer("play", "Let time run", true);
  if (!act) return offer("halt", "Pause", false);

  if (seeksHarm && searches) return offer("breaks", "What breaks?", true);
  return { ...offer("act", act.words, true), isDestructive: act.harms };
}

/**
 * Returns the offer during a puzzle. It never suggests an action, since that would give the solution away.
 * @param {OfferContext} context
 * @param {NonNullable<Frame["attempt"]>} attempt
 * @returns {Offer}
 */
function offerInPuzzle({ frame, isPlaying, byHand, next }, { reached, moves, of }) {
  if (reached)
    return next
      ? offer("lesson", next.words ?? "Next puzzle", true)
      : offer("return", "Back to the puzzle", true);
  if (isPlaying) return offer("ahead", "Skip ahead", false);
  if (moves >= of && !awaitsGoal(frame)) return offer("return", "Try again", true);
  if (!frame.scriptDone) return offer("play", "Play the moves", true);
  return byHand ? offer("moment", "Next", true) : offer("play", "Let time run", true);
}

/**
 * @param {Offer["kind"]} kind
 * @param {string} words
 * @param {boolean} lit
 * @returns {Offer}
 */
function offer(kind, words, lit) {
  return { kind, words, lit };
}
