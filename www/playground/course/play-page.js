// The Play page's script, which shows the user's progress in the games and the puzzles.

import { moved } from "virtual:course";
import { courseProgress, moveProgress } from "../../content/progress.js";
import { solvedRounds } from "../../content/saved-game.js";
import { markLessons } from "./marks.js";

/**
 * Shows how far the saved game has got on its card, which continues it.
 * @param {HTMLAnchorElement} card
 * @returns {boolean} true if the game is in progress
 */
function markGame(card) {
  const rounds = Number(card.dataset.rounds);
  const solved = solvedRounds(card.dataset.game ?? "");
  const isDone = solved === rounds;

  const progress = /** @type {HTMLElement} */ (card.querySelector(".progress"));
  progress.hidden = solved === null;
  progress.textContent = isDone
    ? `✓ All ${rounds} rounds solved`
    : `Continue: ${solved} of ${rounds} rounds solved`;
  return solved !== null && !isDone;
}

function show() {
  markLessons(courseProgress());

  const cards = [.../** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll("[data-game]"))];
  const [begun] = cards.filter(markGame);
  const card = begun ?? cards[0];
  const button = /** @type {HTMLAnchorElement} */ (document.querySelector("#front .go"));
  button.textContent = `${begun ? "Continue: " : ""}${card.querySelector("b")?.textContent}`;
  button.href = card.href;
}

moveProgress(moved);
show();
// Refresh the progress when the page is restored from the back/forward cache.
addEventListener("pageshow", ({ persisted }) => persisted && show());
