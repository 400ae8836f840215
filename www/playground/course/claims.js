// The course page's “True or false?” claims. The history entry remembers the user's guesses.

import { writeEntry } from "../../ui/history.js";

/** Hides each answer until the user has guessed. Without JavaScript, they are all visible. */
export function hideAnswersUntilGuessed() {
  for (const claim of document.querySelectorAll("#often-said li")) hideAnswer(claim);
}

/** @param {Element} claim */
function hideAnswer(claim) {
  const answer = /** @type {HTMLElement} */ (claim.querySelector("p"));
  // A later release may list the claims in another order.
  const key = claim.textContent ?? "";
  // A claim that is only partly true is false as it stands.
  const isTrue = claim.getAttribute("data-verdict") === "right";

  /** @param {boolean} guess */
  const reveal = (guess) => {
    answer.querySelector("span")?.prepend(guess === isTrue ? "You're right. " : "");
    answer.hidden = false;
    for (const button of buttons) button.remove();
  };

  const buttons = [true, false].map((guess) => {
    const button = Object.assign(document.createElement("button"), { textContent: guess ? "True" : "False" });
    button.addEventListener("click", () => {
      reveal(guess);
      answer.querySelector("a")?.focus();
      writeEntry("replaceState", { ...history.state, guesses: { ...history.state?.guesses, [key]: guess } });
    });
    return button;
  });

  answer.hidden = true;
  answer.before(...buttons);

  const earlier = history.state?.guesses?.[key];
  if (typeof earlier === "boolean") reveal(earlier);
}
