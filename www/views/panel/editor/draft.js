// Stores the editor's draft for the browser session, so that a reload never loses it. The draft is kept until
// the URL holds it as a run.

const KEY = "consensus-playground.draft";
/** The storage key for the link at the time the draft was played. Once the link changes, it holds the run. */
const PLAYED = `${KEY}.played`;

/** The draft, if it couldn't be stored because the frame is sandboxed or the storage is full. */
let unstored = "";

export function savedDraft() {
  try {
    const played = sessionStorage.getItem(PLAYED);
    if (played !== null && played !== location.hash) return "";
    return unstored || (sessionStorage.getItem(KEY) ?? "");
  } catch {
    return "";
  }
}

/**
 * @param {string} text empty if there is no draft
 * @param {boolean} [isPlayed] true once the draft has been opened as a run
 */
export function saveDraft(text, isPlayed = false) {
  unstored = "";
  try {
    if (text) sessionStorage.setItem(KEY, text);
    else sessionStorage.removeItem(KEY);
    if (!isPlayed) sessionStorage.removeItem(PLAYED);
    else if (sessionStorage.getItem(PLAYED) === null) sessionStorage.setItem(PLAYED, location.hash);
  } catch {
    unstored = text; // kept in memory until the page closes
  }

  if (unstored && !isPlayed) addEventListener("beforeunload", ask);
  else removeEventListener("beforeunload", ask);
}

/**
 * Makes the browser ask for confirmation before leaving the page.
 * @param {Event} event
 */
function ask(event) {
  event.preventDefault();
}
