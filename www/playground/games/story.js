// Turns runs into the screens that the player steps through. An attack follows its round's written story, and a
// card's replay uses the same steps for as long as its run is the same.

import { listed } from "../../ui/format.js";
import { arrowOf, valueIn, withArrows } from "./picture.js";
import { eventsOf, forkOf, messagesOnlyIn, pictureOf, stepOf } from "./steps.js";
import { MAX_WAIT_SECONDS, unservedIn } from "./trial.js";

/** @import { Picture } from "./picture.js" */
/** @import { Card, Subject } from "./rounds.js" */
/** @import { Step } from "./steps.js" */
/** @import { Played, Trial } from "./trial.js" */

/**
 * @typedef {object} Attack
 * @property {Played} played
 * @property {Step[]} steps the story up to the failure
 * @property {Step} ending the failure
 * @property {Picture} turningPoint the picture beside the cards
 */
/**
 * @typedef {object} Replay
 * @property {Step[]} [leadUp] the player's own moves, which play by themselves before the steps
 * @property {Step[]} steps
 * @property {number} opensAt the index of the first step to show. The player has seen the earlier ones
 * @property {number} [everydayStart] the index of the everyday test's first step
 * @property {Step} ending the step beside the verdict
 */

/**
 * Returns a round's attack, as its story tells it.
 * @param {Played} played
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 * @returns {Attack}
 */
export function attackOf(played, subject, n) {
  const { turningPoint } = subject.rounds[n];
  const steps = writtenSteps(played, subject, n);
  return {
    played,
    steps: steps.slice(0, -1),
    ending: steps[steps.length - 1],
    turningPoint: pictureOf(played, subject, n, turningPoint - 1, [turningPoint]),
  };
}

/**
 * Returns the steps of a round's story, with the pictures of a run.
 * @param {Played} played
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 * @param {number} [count] the number of steps; by default, all of them
 * @returns {Step[]}
 */
function writtenSteps(played, subject, n, count) {
  const { story } = subject.rounds[n];
  const lapses = played.moves.map((_, at) => subject.describeLapse(played.frames.slice(0, at + 2), n));

  return story.slice(0, count).map(({ to, arrows, says }, at) => ({
    text: says,
    picture: pictureOf(played, subject, n, to, arrows),
    lapse: lapses.slice(story[at - 1]?.to, to).find(Boolean),
  }));
}

/**
 * Returns the index of the story's step that contains a move.
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 * @param {number} move
 */
function stepAt(subject, n, move) {
  return subject.rounds[n].story.findIndex(({ to = Number.POSITIVE_INFINITY }) => move <= to);
}

/**
 * Returns the replay of an attack with a card's rule.
 * @param {Trial} trial
 * @param {Attack} attack
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 * @param {Card} card
 * @returns {Replay}
 */
export function replayOf({ outcome, attack: played, everyday }, attack, subject, n, card) {
  if (!everyday) return unchangedReplayOf(played, subject, n, card);

  const fork = forkOf(played, attack.played);
  const shared = writtenSteps(played, subject, n, stepAt(subject, n, fork));
  const lastShared = subject.rounds[n].story[shared.length - 1]?.to ?? 0;
  const events = eventsOf(played, subject, n, lastShared + 1);
  const departure = events.findIndex(({ move }) => move >= fork);

  if (outcome === "prevented") {
    const { verdictMove = events[departure].move } = subject.rounds[n];
    const ending = ruleStepOf(played, subject, n, [verdictMove]);
    return { steps: [...shared, ...events], opensAt: shared.length + departure, ending };
  }

  const stop = ruleStepOf(played, subject, n, card.stopsAt ?? [events[departure].move]);
  const workload = workloadOf(everyday, subject, n);
  return {
    steps: [...shared, stop, ...workload.steps],
    opensAt: shared.length,
    everydayStart: shared.length + 1,
    ending: workload.ending,
  };
}

/**
 * Returns the replay for a card that doesn't stop the attack. It continues from the turning point.
 * @param {Played} played
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 * @param {Card} card
 * @returns {Replay}
 */
function unchangedReplayOf(played, subject, n, { sends }) {
  const { steps, ending } = attackOf(played, subject, n);
  const at = stepAt(subject, n, subject.rounds[n].turningPoint);

  if (sends) steps.splice(at, 0, sendingOf(played, subject, n));
  return { steps, opensAt: Math.min(at, steps.length - 1), ending };
}

/**
 * Returns a step that shows the copies of a value that are in flight at the turning point.
 * @param {Played} played
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 * @returns {Step}
 */
function sendingOf(played, subject, n) {
  const to = subject.rounds[n].turningPoint - 1;
  const copies = played.frames[to].messages.filter((one) => one.family === "propose" && valueIn(one));
  const value = valueIn(copies[0]);

  const arrows = copies.map((copy) => arrowOf(copy, value, "in flight"));
  return {
    text: `${copies[0].from} sends ${value} to the others. Nobody has received it yet.`,
    picture: withArrows(pictureOf(played, subject, n, to), arrows),
  };
}

/**
 * Returns the step in which a card's rule stops the attack. The rest of the attack isn't shown, so the picture also
 * has the server's refusal.
 * @param {Played} played
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 * @param {number[]} moves
 * @returns {Step}
 */
function ruleStepOf(played, subject, n, moves) {
  const { text, picture } = stepOf(played, subject, n, moves);
  const last = moves[moves.length - 1];
  const refusals = messagesOnlyIn(played.frames[last], played.frames[last - 1])
    .filter(({ refusal }) => refusal)
    .map((refusal) => arrowOf(refusal, subject.labelOf(refusal, n), "in flight"));

  return { text, picture: withArrows(picture, [...picture.frame.messages, ...refusals]) };
}

/**
 * Returns the steps of an everyday test, and its result, which names any clients that weren't served.
 * @param {Played} played
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 * @returns {{ steps: Step[], ending: Step }}
 */
export function workloadOf(played, subject, n) {
  const all = subject.rounds[n].everyday.steps.map((moves) => stepOf(played, subject, n, moves));
  const steps = all.filter(({ text }) => text);
  const unserved = unservedIn(played);
  if (unserved.length === 0) {
    const ending = {
      text: `Within ${MAX_WAIT_SECONDS} seconds, every client has an answer.`,
      picture: servedPictureOf(played, subject, n),
    };
    return { steps: [...steps, ending], ending };
  }

  const have = unserved.length > 1 ? "have" : "has";
  const text = `${listed(unserved)} still ${have} no result ${MAX_WAIT_SECONDS} seconds later.`;
  // The frame from before time passed, because the clients' retries would only clutter the logs.
  return { steps, ending: { text, picture: pictureOf(played, subject, n, played.moves.length) } };
}

/**
 * Returns the picture at the very end of a run.
 * @param {Played} played
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 */
function servedPictureOf({ frames }, subject, n) {
  return subject.draw(frames.slice(-1), n);
}
