// The main path through the site: the first story, the six rule cards, Build Raft and then the course. This
// module tracks the parts before the course, so that Learn can resume the path where the user left it.

import { storedText, storeText } from "../ui/storage.js";

/** The rule cards, in order. Progress is stored under their names. The first story covers the first card. */
export const RULE_CARDS = [
  { name: "elect-anyone", rule: "up-to-date-log" },
  { name: "vote-twice", rule: "one-vote-per-term" },
  { name: "count-before-it-arrives", rule: "count-after-confirmation" },
  { name: "write-it-down-later", rule: "disk-before-send" },
  { name: "obey-an-old-leader", rule: "refuse-stale-leaders" },
  { name: "believe-a-late-message", rule: "keep-what-matches" },
];

const SEEN_CARDS = "consensus-playground.dropped";
const SAVED_GAME = "consensus-playground.build-raft";

/**
 * A part of the path. `address` is relative to the playground's URL.
 * @typedef {{ key: string, name: string, address: string, state: "" | "begun" | "done" }} PathPart
 */

/** Returns the names of the rule cards that the user has seen. */
export function seenCards() {
  return storedText(SEEN_CARDS).split(" ").filter(Boolean);
}

/** @param {string} name */
export function noteCard(name) {
  storeText(SEEN_CARDS, [...new Set([...seenCards(), name])].join(" "));
}

/**
 * Returns the parts before the course. The game is long, so starting it is enough to move on.
 * @returns {PathPart[]}
 */
export function pathProgress() {
  const seen = seenCards();
  const hasSeenAll = RULE_CARDS.every(({ name }) => seen.includes(name));
  return [
    { key: "story", name: "The first story", address: "", state: seen.length > 0 ? "done" : "" },
    { key: "rules", name: "Six rules", address: "?play=drop", state: hasSeenAll ? "done" : "" },
    {
      key: "game",
      name: "Build Raft",
      address: "?play=build-raft",
      state: storedText(SAVED_GAME) ? "begun" : "",
    },
  ];
}
