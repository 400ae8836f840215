// Lets a lecture audience choose a card by a show of hands, with a counter for each card.

import { html } from "../../ui/element.js";

/** @import { Play } from "./play.js" */

/**
 * Returns the cards with the most votes, counting from 1. There are none until somebody has voted.
 * @param {number[]} hands the votes for each card
 */
export function leadingCards(hands) {
  const top = Math.max(1, ...hands);
  return hands.flatMap((count, n) => (count === top ? [n + 1] : []));
}

/** @param {EventTarget} target */
export const isCounter = (target) => target instanceof Element && target.matches(".vote-counter input");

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

  return html`
    <label class="vote-counter">
      <input type="number" min="0" max="9999" placeholder="0" aria-label="Hands for card ${card}"
        .value=${count ? String(count) : ""} ?disabled=${session.game.hasFailed(card)}
        @input=${onInput}>
      hands
      <svg viewBox="0 0 100 10" preserveAspectRatio="none" aria-hidden="true">
        <rect width=${(100 * count) / Math.max(1, ...hands)} height="10"></rect>
      </svg>
    </label>`;
}
