// Turns a run into the steps that the player sees: one sentence and one picture for each event worth
// mentioning.

import { listed } from "../../ui/format.js";
import { arrowOf, valueIn, withArrows } from "./picture.js";
import { MAX_WAIT_SECONDS, unservedIn } from "./trial.js";

/** @import { Frame, MessageFrame } from "../../engine/types" */
/** @import { Picture } from "./picture.js" */
/** @import { Card, Round, Subject } from "./rounds.js" */
/** @import { Played } from "./trial.js" */

/**
 * @typedef {object} Step
 * @property {string} text
 * @property {Picture} picture
 * @property {MessageFrame[]} [refusals] the arrows of any refusals that were sent in this step
 * @property {string} [effect] identifies the move and its result, so that two runs can be compared; absent
 *   if the step isn't a move
 */
/**
 * The picture before an attack, and the attack's steps.
 * @typedef {{ rest: Picture, steps: Step[] }} Attack
 */

/**
 * Returns the steps of a round's attack or a card's trial, starting where its story starts.
 * @param {Played} played
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 * @param {Card} [card]
 * @param {number} [from] the first move to describe
 * @returns {Attack}
 */
export function attackOf(played, subject, n, card, from = subject.rounds[n].from ?? 1) {
  const rest = subject.draw(played.frames.slice(0, from), n);
  return {
    rest,
    steps: [...stepsOf(played, subject, n, from, card?.sends), ...lateAnswerSteps(played, subject, n)],
  };
}

/**
 * Returns the index of the first step in which a trial departs from the attack that it replays.
 * @param {Step[]} trial
 * @param {Step[]} attack
 */
export function forkOf(trial, attack) {
  const at = trial.findIndex(({ effect }, n) => !effect || effect !== attack[n]?.effect);
  return at < 0 ? trial.length : at;
}

/**
 * Returns the picture of the step at which the right card's rule acts. No step follows it on screen, so it also
 * shows the server's refusal.
 * @param {Step[]} trial
 * @param {number} fork see `forkOf`
 * @param {Round} round
 */
export function verdictPictureOf(trial, fork, { verdictStep = fork }) {
  const { picture, refusals = [] } = trial[verdictStep];
  return withArrows(picture, [...picture.frame.messages, ...refusals]);
}

/**
 * If time passed after the moves, returns a step for each waiting client that then got its answer.
 * @param {Played} played
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 * @returns {Step[]}
 */
function lateAnswerSteps({ moves, frames }, { draw, describeAnswer }, n) {
  if (frames.length < moves.length + 2) return [];
  const [before, { clients, harm }] = frames.slice(-2);
  const picture = draw([...frames.slice(0, -1), { ...before, clients, harm }], n);

  return clients.flatMap(({ name, ops }, at) => {
    const was = before.clients[at].ops.at(-1);
    const op = ops.at(-1);
    if (was?.outcome !== "pending" || op?.outcome === "pending" || !op) return [];
    return [{ text: answerSentence(name, describeAnswer(op), op.tries > was.tries), picture }];
  });
}

/**
 * Returns the steps of an everyday test, ending with the clients that weren't served.
 * @param {Played} played
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 * @returns {Step[]}
 */
export function everydayTestSteps(played, subject, n) {
  const { from = 1 } = subject.rounds[n].everyday;
  const unserved = unservedIn(played);
  const have = unserved.length > 1 ? "have" : "has";
  const text = `${listed(unserved)} still ${have} no result ${MAX_WAIT_SECONDS} seconds later.`;
  // Draw the frame from before time passed, because the clients' retries would only clutter the logs.
  const picture = subject.draw(played.frames.slice(0, -1), n);
  return [...stepsOf(played, subject, n, from), { text, picture }];
}

/**
 * Returns the steps of a run. Moves that couldn't be made are skipped.
 * @param {Played} played
 * @param {Subject} subject
 * @param {number} n the round, counting from 0
 * @param {number} from the first move to describe
 * @param {boolean} [sends] see Card
 * @returns {Step[]}
 */
function stepsOf({ moves, frames }, subject, n, from, sends = false) {
  return moves.slice(from - 1).flatMap((move, at) => {
    const upTo = frames.slice(0, from + at + 1);
    const [before, after] = upTo.slice(-2);
    const arrived = arrivedIn(before, after);
    const isLost = arrived !== undefined && move.startsWith("drop ");
    const text = isLost
      ? `A message from ${arrived.from} to ${arrived.to} is lost.`
      : describeCrashOrRestart(before, after) || subject.describeChange(before, after, n);
    if (!text) return [];

    const arrows = arrived
      ? [arrowOf(arrived, subject.labelOf(arrived, n), isLost ? "lost" : "arrives")]
      : [];
    const picture = withArrows(subject.draw(upTo, n), arrows);
    const refusals = messagesOnlyIn(after, before)
      .filter(({ refusal }) => refusal)
      .map((refusal) => arrowOf(refusal, subject.labelOf(refusal, n), "in flight"));
    const step = { text, picture, refusals, effect: effectOf(move, before, after) };
    return sends && arrived ? splitAtSend(step, arrived, messagesOnlyIn(after, before), subject) : [step];
  });
}

/**
 * Summarises a move and its result. Terms are left out, because a rule that only numbers the elections
 * doesn't change what happens in a step.
 * @param {string} move
 * @param {Frame} before
 * @param {Frame} after
 */
function effectOf(move, before, after) {
  const servers = after.nodes.map(({ up, kind, commit, cells }) => [up, kind, commit, cells.map(textOf)]);
  const sent = messagesOnlyIn(after, before).map((message) => [
    message.kind,
    message.to,
    message.refusal,
    valueIn(message),
  ]);
  const answers = after.clients.map(({ ops }) => ops.map(({ outcome, reply }) => [outcome, reply]));
  return JSON.stringify([move, servers, sent, answers]);
}

/** @param {{ text: string }} cell */
const textOf = ({ text }) => text;

/**
 * Splits a step in which a server answers its client, to show it sending the value to the others first.
 * @param {Step} step
 * @param {MessageFrame} request the message that arrived in that step
 * @param {MessageFrame[]} sent the messages sent in that step
 * @param {Subject} subject
 * @returns {Step[]}
 */
function splitAtSend(step, request, sent, { describeRequest }) {
  const value = valueIn(request);
  const copies = sent.filter(({ family }) => family === "propose");
  const isAnswered = sent.some(({ family }) => family === "client");
  if (!value || !isAnswered || copies.length === 0) return [step];

  const arrows = copies.map((copy) => arrowOf(copy, value, "in flight"));
  return [
    { ...step, text: describeRequest(request) },
    {
      text: `${request.to} sends ${value} to the others. Nobody has received it yet.`,
      picture: withArrows(step.picture, arrows),
    },
  ];
}

/**
 * Returns the messages that are in `frame` but not in `other`.
 * @param {Frame} frame
 * @param {Frame} other
 */
export function messagesOnlyIn({ messages }, other) {
  return messages.filter(({ id }) => !other.messages.some((one) => one.id === id));
}

/**
 * Returns the message that arrived between two frames. Messages that vanish in a crash don't count.
 * @param {Frame} before
 * @param {Frame} after
 */
export function arrivedIn(before, after) {
  const isSame = after.nodes.every(({ up }, n) => up === before.nodes[n].up);
  return isSame ? messagesOnlyIn(before, after)[0] : undefined;
}

/**
 * Formats the sentence in which a client gets its answer.
 * @param {string} client
 * @param {string} answer
 * @param {boolean} [isRetry] true if the client had to ask again
 */
export function answerSentence(client, answer, isRetry = false) {
  return `${client} ${isRetry ? "asks again and is" : "is"} told: ${answer}.`;
}

/**
 * Describes a crash or restart between two frames, or returns an empty string.
 * @param {Frame} before
 * @param {Frame} after
 */
function describeCrashOrRestart(before, after) {
  const turned = after.nodes.find(({ up }, n) => up !== before.nodes[n].up);
  if (!turned) return "";
  return `${turned.name} ${turned.up ? "restarts" : "crashes"}.`;
}
