// Hands over from the poster, the static first scene in index.html, to the live page once the engine is running, and
// carries out any click that came early.

import { delay } from "../../ui/pending.js";

/** @import { App } from "./app.js" */

/** How long the poster takes to fade out; the same as in poster.css. */
const FADE_MS = 150;

/** Returns the poster if it is showing. Otherwise removes it, because this address opens something else. */
export function findPoster() {
  const poster = /** @type {HTMLElement | null} */ (document.querySelector(".poster"));
  if (!document.documentElement.classList.contains("without-poster")) return poster;
  poster?.remove();
  return null;
}

/**
 * Reveals the live page, and carries out what the user last clicked on the poster.
 * @param {HTMLElement} poster
 * @param {App} app
 */
export async function replacePoster(poster, app) {
  // The first frame draws the run; by the second, every element has rendered it.
  for (let n = 0; n < 2; n += 1) await new Promise(requestAnimationFrame);
  const pressed = poster.querySelector("[aria-busy]")?.getAttribute("data-press");
  const hadFocus = document.activeElement?.matches(".poster .go");
  const hadMenu = poster.querySelector(":popover-open") !== null;

  poster.inert = true;
  poster.ariaHidden = "true";
  delay(() => poster.remove(), FADE_MS);
  if (hadFocus) app.bar?.focusButton();
  if (hadMenu) app.renderRoot.getElementById("sections")?.showPopover();

  const { firstScreen, runMode } = app.page;
  if (!pressed || !firstScreen.invitation) return;
  app.activity.record();
  await app.player.caughtUp();
  const button = app.renderRoot.querySelector(`header > [data-press="${pressed}"]`);
  if (pressed === "go") await runMode.do("proceed");
  else if (button instanceof HTMLElement) button.click();
  else
    app.stage?.requestMenu(pressed, app.stage.renderRoot.querySelector(`[data-target="${pressed}"]`), null);
}
