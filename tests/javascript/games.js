// Plays the games' rounds on the real engine, for unit tests. Rounds and cards count from 1.

import { attackOf, replayOf } from "../../www/playground/games/story.js";
import { SUBJECTS } from "../../www/playground/games/subjects.js";
import { play } from "../../www/playground/games/trial.js";
import { open } from "./engines.js";

/** Every round, as arguments for `describe.each`. */
export const ROUNDS = SUBJECTS.flatMap((subject) =>
  subject.rounds.map((round, n) => [subject.name, n + 1, round, subject]),
);

/** Calls the engine the way the page does. */
async function ask(text, calls) {
  const run = await open(text);
  return calls.map(([method, args = []]) => run[method](...args));
}

/** The trials that have been played, by their card or, without one, by their round. */
const trials = new Map();

/** Returns a card's trial. Without a card, that's the attack itself. */
export function trialFor({ rounds }, n, number) {
  const round = rounds[n - 1];
  const card = round.cards[number - 1];
  return trials.getOrInsertComputed(card ?? round, () => play(ask, round, card));
}

export async function storyFor(subject, n) {
  return attackOf((await trialFor(subject, n)).attack, subject, n - 1);
}

export async function replayFor(subject, n, number) {
  const [trial, attack] = [await trialFor(subject, n, number), await storyFor(subject, n)];
  return replayOf(trial, attack, subject, n - 1, subject.rounds[n - 1].cards[number - 1]);
}
