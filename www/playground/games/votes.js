// Lets a lecture audience choose a card by a show of hands, with a counter for each card.

import { html } from "../../ui/element.js";

/** @import { Play } from "./play.js" */

/**
 * Returns the card with the most votes, counting from 1, or 0 if there are no votes or there's a tie.
 * @param {number[]} hands the votes for each card
 */
export function mostChosen(hands) {
  const top = Math.max(...hands);
  return top > 0 && hands.indexOf(top) === hands.lastIndexOf(top) ? hands.indexOf(top) + 1 : 0;
}

/**
 * Describes the votes for a card.
 * @param {number[]} hands
 * @param {number} card counting from 1
 */
export function describeVotes(hands, card) {
  const all = hands.reduce((sum, count) => sum + count, 0);
  return all > 0 ? `${hands[card - 1]} of ${all} people voted for this card.` : "";
}

/**
 * Renders a card's vote counter.
 * @param {Play} play
 * @param {number} card counting from 1
 */
export function renderCounter(play, card) {
  const { hands, session } = play;
  const count = hands[card - 1];
  const onInput = (/** @type {Event} */ { target }) =>
    play.setVotes(card, Number(/** @type {HTMLInputElement} */ (target).value));

  const onKey = (/** @type {KeyboardEvent} */ event) => {
    const top = mostChosen(play.hands);
    if (event.key !== "Enter" || top === 0) return;
    event.preventDefault(); // otherwise Enter would also press the next button
    session.choose(top);
  };

  return html`
    <label class="vote-counter">
      <input type="number" min="0" max="9999" placeholder="0" aria-label="Hands for card ${card}"
        .value=${count ? String(count) : ""} ?disabled=${session.game.hasFailed(card)}
        @input=${onInput} @keydown=${onKey}>
      hands
      <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
        <rect width=${(100 * count) / Math.max(1, ...hands)} height="10"></rect>
      </svg>
    </label>`;
}
