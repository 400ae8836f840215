// Replays the player's own attack with a card's rule, up to the move that the rule changes.

import { arrowOf, withArrows, withoutLosses } from "../picture.js";
import { rightCardOf } from "../rounds.js";
import { arrivedIn, isChanged, messagesOnlyIn, pictureOf, sentenceOf } from "../steps.js";
import { workloadOf } from "../story.js";
import { describeDelivery } from "./network.js";

/** @import { MessageFrame } from "../../../engine/types" */
/** @import { Step } from "../steps.js" */
/** @import { Replay } from "../story.js" */
/** @import { Played, Trial } from "../trial.js" */
/** @import { Network } from "./network.js" */

/** The families of the messages that show a server's reaction, most telling first. */
const REACTIONS = ["propose", "support", "solicit"];

/**
 * @param {Trial} trial the player's moves, played with the card's rule
 * @param {Network} network a puzzle that has been won
 * @returns {Replay}
 */
export function ownReplayOf({ outcome, attack: played, everyday }, network) {
  const { subject, round, turns } = network;
  const ends = turns.map((turn) => turn.played.moves.length);
  // Each of the player's moves is followed by those that happen by themselves.
  const all = ends.map((end, n) => ({
    text: "",
    picture: pictureOf(played, subject, round, end, n > 0 ? [ends[n - 1] + 1] : []),
  }));

  if (!everyday) {
    const ending = {
      text: subject.describeResult(played.frames, network),
      picture: pictureOf(played, subject, round),
    };
    return { leadUp: all, steps: [], opensAt: 0, ending };
  }

  const { move, step } = stopOf(played, network);
  const leadUp = all.filter((_, n) => ends[n] < move);
  const workload = workloadOf(everyday, { ...subject, draw: (frames) => network.draw(frames) }, round);
  const ending = outcome === "prevented" ? step : workload.ending;
  return { leadUp, steps: [step, ...workload.steps], opensAt: 0, everydayStart: 1, ending };
}

/**
 * If the puzzle is won, finds the move that the round's rule would have changed, and records what happened in it.
 * @param {Network} network
 */
export async function explainWin(network) {
  const { game, subject, round, turn } = network;
  if (!network.isWon || turn.cause) return;

  const { attack } = await network.trial(rightCardOf(game.rounds[round]));
  if (network.turn !== turn) return; // the player has taken the move back

  const { move } = stopOf(attack, network);
  const number = network.turns.findIndex(({ played }) => played.moves.length >= move);
  turn.cause = `It went wrong in move ${number}: ${sentenceOf(turn.played, subject, round, move)}`;
}

/**
 * Returns the first move that the rule changes in a way that the player can see.
 * @param {Played} played
 * @param {Network} network
 * @returns {{ move: number, step: Step }}
 */
function stopOf(played, network) {
  const { subject, round, turns, turn } = network;

  for (let move = turns[0].played.moves.length + 1; move <= played.moves.length; move += 1) {
    const text = isChanged(played, turn.played, move) && describeChangedMove(played, network, move);
    if (!text) continue;

    const [before, after] = played.frames.slice(move - 1, move + 1);
    const picture = withoutLosses(pictureOf(played, subject, round, move, [move]));
    const reaction = reactionIn(messagesOnlyIn(after, before))
      .filter(({ from, to }) => !after.cuts.some((cut) => cut.from === from && cut.to === to))
      .map((one) => arrowOf(one, subject.labelOf(one, round), "in flight"));
    return { move, step: { text, picture: withArrows(picture, [...picture.frame.messages, ...reaction]) } };
  }
  throw new Error("The rule stops the attack without changing any of its moves.");
}

/**
 * Says what happens instead of what the player saw. A restart gets an empty string, because what a server has
 * remembered only matters once a message reaches it.
 * @param {Played} played
 * @param {Network} network
 * @param {number} move
 */
function describeChangedMove(played, { subject, round, turns, turn }, move) {
  const sentence = sentenceOf(played, subject, round, move);
  const [verb, server] = played.moves[move - 1].split(" ");
  if (verb === "fire") return sentence || `This time, ${server} doesn't do anything when it times out.`;
  if (verb !== "deliver") return "";

  const message = arrivedIn(turn.played.frames[move - 1], turn.played.frames[move]);
  const chosen = turns.find((one) => message && one.move?.message?.id === message.id)?.move;
  if (!message || !chosen) return sentence;

  const hasArrived = arrivedIn(played.frames[move - 1], played.frames[move]);
  const missing = `This time, ${message.from} doesn't send “${chosen.label}” to ${message.to}.`;
  return hasArrived ? sentence || describeDelivery(chosen) : missing;
}

/**
 * Returns the messages that best show what a server did: its refusal, or else those of one family.
 * @param {MessageFrame[]} sent
 */
function reactionIn(sent) {
  const refusals = sent.filter(({ refusal }) => refusal);
  const telling = REACTIONS.find((family) => sent.some((one) => one.family === family));
  return refusals.length > 0 ? refusals : sent.filter(({ family }) => family === telling);
}
