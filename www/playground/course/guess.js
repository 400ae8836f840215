// The “True or false?” section. It hides each answer until the user has guessed. Without JavaScript, all the
// answers are visible.

export function askFirst() {
  for (const claim of document.querySelectorAll("#often-said li")) {
    const answer = /** @type {HTMLElement} */ (claim.querySelector("p"));
    const verdict = answer.querySelector("b")?.textContent?.toLowerCase().replace(".", "") ?? "";
    const guesses = ["True", "False"].map((words) => {
      const button = Object.assign(document.createElement("button"), { textContent: words });
      button.addEventListener("click", () => {
        const isRight = words.toLowerCase() === verdict;
        answer.prepend(isRight ? "You're right. " : "");
        answer.hidden = false;
        for (const one of guesses) one.remove();
        answer.querySelector("a")?.focus();
      });
      return button;
    });
    answer.hidden = true;
    answer.before(...guesses);
  }
}
