// The six rule cards, and which of them the user has seen.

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

/** Returns the names of the rule cards that the user has seen. */
export function seenCards() {
  return storedText(SEEN_CARDS).split(" ").filter(Boolean);
}

/** @param {string} name */
export function noteCard(name) {
  storeText(SEEN_CARDS, [...new Set([...seenCards(), name])].join(" "));
}
