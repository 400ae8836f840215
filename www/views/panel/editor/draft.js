// Stores the editor's draft for the browser session, so that a reload never loses it. The draft is kept until
// the URL holds it as a run.

import { storedText, storeText } from "../../../ui/storage.js";

const KEY = "consensus-playground.draft";
/** The storage key for the link at the time the draft was played. Once the link changes, it holds the run. */
const PLAYED = `${KEY}.played`;

const currentLink = () => location.hash || "#"; // an empty text can't be stored
const playedLink = () => storedText(PLAYED, "sessionStorage") || currentLink();

export function savedDraft() {
  return playedLink() === currentLink() ? storedText(KEY, "sessionStorage") : "";
}

/**
 * @param {string} text empty if there is no draft
 * @param {boolean} [isPlayed] true once the draft has been opened as a run
 */
export function saveDraft(text, isPlayed = false) {
  const isStored = storeText(KEY, text, "sessionStorage");
  storeText(PLAYED, isPlayed ? playedLink() : "", "sessionStorage");

  if (text && !isStored && !isPlayed) addEventListener("beforeunload", confirmUnload);
  else removeEventListener("beforeunload", confirmUnload);
}

/**
 * Makes the browser ask for confirmation before leaving the page.
 * @param {Event} event
 */
function confirmUnload(event) {
  event.preventDefault();
}
