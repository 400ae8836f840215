// Encodes a game in the URL. `build-paxos-1=2.13.2.` lists the cards tried in each round, with a dot after
// each solved round. The first number is the edition of the rounds. `build-paxos-3=dare` opens at the first
// failure.

// The engine parses game links too, so the edition is in a file that both read.
import EDITION from "../../crates/playground/scenario/src/link/game-edition.json";

/**
 * The cards that were replaced, and in which edition, by game and round (counting from 1). In an older link,
 * such a card still counts as an attempt but doesn't cross out its replacement.
 * @type {Record<string, Record<number, [card: string, edition: number]>>}
 */
const REPLACED = {
  "build-paxos": { 10: ["1", 2] },
  "build-raft": { 6: ["3", 2], 8: ["3", 3], 11: ["1", 2] },
};
/** The pseudo-card that stands for a replaced card. */
const RETIRED = "4";
const CARDS = /^([a-z-]+)-(\d+)=([0-4.]{0,80})/;

/**
 * Returns the link that challenges a friend.
 * @param {string} name the game's name
 */
export function challengeLinkOf(name) {
  return `${name}-${EDITION}=dare`;
}

/** @param {string} link */
export function isChallengeLink(link) {
  return link.includes("=dare");
}

/**
 * @param {string} name the game's name
 * @param {string[]} tried
 */
export function linkOf(name, tried) {
  return `${name}-${EDITION}=${tried.join(".")}`;
}

/**
 * Returns the cards in a link by round, or null if it has no cards or an unknown edition.
 * @param {string} link
 */
export function cardsIn(link) {
  const [, name, edition, cards] = CARDS.exec(link) ?? [];
  if (!(Number(edition) >= 1 && Number(edition) <= EDITION)) return null;

  return cards.split(".").map((one, n) => {
    const [card, since] = REPLACED[name]?.[n + 1] ?? ["", 0];
    return Number(edition) < since ? one.replaceAll(card, RETIRED) : one;
  });
}

/**
 * Like `cardsIn`, but only up to the first unsolved round. The last dot is optional, because chat apps treat it as the
 * end of a sentence.
 * @param {string} link
 * @param {{ right: number }[]} rounds
 */
export function triedIn(link, rounds) {
  const tried = cardsIn(link);
  if (!tried) return null;

  const open = rounds.findIndex(({ right }, n) => !tried[n]?.endsWith(String(right)));
  const solved = open < 0 ? rounds.length : open;
  return [...tried.slice(0, solved), open < 0 ? "" : (tried[open] ?? "")];
}
