// Stores the player's progress in a game: the furthest point reached in any tab. It never leaves the browser.
// Someone else's game, opened from a link, doesn't affect it.

import { storedText, storeText } from "../../ui/storage.js";
import { linkOf } from "./link.js";

/** @param {string} name the game's name */
const keyOf = (name) => `consensus-playground.${name}`;

/**
 * Returns the link to the player's saved progress, or an empty string if they haven't played.
 * @param {string} name the game's name
 */
export function savedGame(name) {
  return storedText(keyOf(name));
}

/**
 * Returns true if the saved progress comes from a newer version of the game. This version can't read it and
 * must leave it as it is.
 * @param {string} name the game's name
 */
export function hasNewerGame(name) {
  return isNewer(name, savedGame(name));
}

/**
 * @param {string} name the game's name
 * @param {string} stored
 */
function isNewer(name, stored) {
  const editionOf = (/** @type {string} */ link) => Number.parseInt(link.slice(name.length + 1), 10);
  return editionOf(stored) > editionOf(linkOf(name, []));
}

/**
 * Returns true if a link could be the player's own game: it precedes or extends the saved progress, or it was
 * reached in this tab.
 * @param {string} name the game's name
 * @param {string} link
 */
export function isOwnGame(name, link) {
  const saved = savedGame(name);
  return (
    saved.startsWith(link) || link.startsWith(saved) || link === storedText(keyOf(name), "sessionStorage")
  );
}

/**
 * Saves the player's progress, unless they've got further in another tab or played a newer version.
 * @param {string} name the game's name
 * @param {string} link
 * @param {boolean} isRestart true if they deliberately restarted the game
 */
export function saveGame(name, link, isRestart) {
  if (hasNewerGame(name)) return;
  storeText(keyOf(name), link, "sessionStorage");
  if (isRestart || progressRankOf(link) >= progressRankOf(savedGame(name))) storeText(keyOf(name), link);
}

/**
 * Migrates the saved progress from an earlier edition to the current link format.
 * @param {string} name the game's name
 * @param {(link: string) => string} renewed
 */
export function migrateGame(name, renewed) {
  for (const storage of /** @type {const} */ (["localStorage", "sessionStorage"])) {
    const link = storedText(keyOf(name), storage);
    if (link && !isNewer(name, link)) storeText(keyOf(name), renewed(link), storage);
  }
}

const RULES = "consensus-playground.rules-found";

/**
 * Saves the rules that the player has found, for the quiz to use.
 * @param {string[]} rules
 */
export function saveFoundRules(rules) {
  storeText(RULES, rules.join(" "));
}

/** Returns the rules that the player found in their last game. */
export function foundRules() {
  return storedText(RULES).split(" ").filter(Boolean);
}

/**
 * Ranks a link's progress by solved rounds, and then by cards tried in the next round.
 * @param {string} link
 */
function progressRankOf(link) {
  const rounds = link.replace(/^.*=/, "").split(".");
  return 10 * rounds.length + (rounds.at(-1)?.length ?? 0);
}
