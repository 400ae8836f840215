// Plays the games' rounds on the real engine, for unit tests. Rounds and cards count from 1.

import { DirectEngine } from "../../www/engine/direct.js";
import { Network } from "../../www/playground/games/network/network.js";
import { attackOf, replayOf } from "../../www/playground/games/story.js";
import { SUBJECTS } from "../../www/playground/games/subjects.js";
import { play } from "../../www/playground/games/trial.js";
import { Run } from "./engines.js";
import { textOf } from "./sources.js";

/** Every round, as arguments for `describe.each`. */
export const ROUNDS = SUBJECTS.flatMap((subject) =>
  subject.rounds.map((round, n) => [subject.name, n + 1, round, subject]),
);

/** Calls the engine the way the page does. */
export async function ask(source, calls) {
  const run = Run.fromText(textOf(source));
  const answers = await new DirectEngine(Run, run).all(calls);
  run.free();
  return answers;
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

/** Every hands-on round, as arguments for `describe.each`. */
export const PUZZLES = SUBJECTS.flatMap((subject) =>
  subject.puzzles.map((puzzle) => [`${subject.name} ${puzzle.round}`, subject, puzzle]),
);

/** Like `ask`, but only returns the last frame, which is all that a search needs. */
const askForLast = (source, calls) => ask(source, [...calls.slice(0, 2), ...calls.slice(2).slice(-2)]);

/**
 * Visits every position of a puzzle, with some more rules on, and returns the first. Each position has `keys`, one way
 * to reach it, and `next`, which maps each move to the position after it.
 */
export async function explore(subject, puzzle, rules = []) {
  const network = new Network(subject, puzzle, askForLast);
  for (const rule of rules) network.settings.edits.push({ rule: [rule, true] });
  await network.begin();

  const known = new Map();
  async function visit() {
    const id = identityOf(network);
    if (known.has(id)) return known.get(id);

    const position = { keys: network.keys, isWon: network.isWon, next: new Map() };
    known.set(id, position);
    for (const { key } of network.moves) {
      await network.make(key);
      position.next.set(key, await visit());
      network.undo();
    }
    position.canWin = position.isWon || position.next.values().some(({ canWin }) => canWin);
    return position;
  }
  return { start: await visit(), positions: [...known.values()] };
}

const explored = new Map();

/** Like `explore`, for a puzzle as it's played. The result is cached. */
export const positionsOf = (subject, puzzle) =>
  explored.getOrInsertComputed(puzzle, () => explore(subject, puzzle));

/** Returns a string that two orders of moves share if they lead to the same position. */
function identityOf({ frame, moves }) {
  const servers = frame.nodes.map((node) => ({ ...node, timers: node.timers.map(({ key }) => key) }));
  const flying = frame.messages.map(({ from, to, kind, says }) => [from, to, kind, says].join()).sort();
  const possible = moves.map(({ key, message }) => [key, message?.says].join()).sort();
  const broken = frame.checks.broken.map(({ key }) => key).sort();
  return JSON.stringify([servers, frame.clients, flying, possible, broken]);
}

/** Yields every sequence of moves that wins from a position. */
export function* winsFrom({ isWon, next }) {
  if (isWon) yield [];
  for (const [key, position] of next)
    if (position.canWin) for (const keys of winsFrom(position)) yield [key, ...keys];
}
