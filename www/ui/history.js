// Writes the browser's history. An open dialog has an entry of its own, so that Back closes it, but the page never
// sees that entry come or go.

import { track } from "./pending.js";

/**
 * The dialog's entry. `id` marks the entry beneath it, which inherits the address and the state.
 * @type {{ id: number, url: string, state: unknown, onLeft: () => void } | null}
 */
let dialog = null;
let navigate = () => {};

/** @param {() => void} handler called when the user follows a link within the page, or goes back or forward */
export function onNavigate(handler) {
  navigate = handler;
  addEventListener("popstate", onPopState);
}

function onPopState() {
  const left = forgetDialog();
  if (left && left.id === history.state?.dialog) writeEntry("replaceState", left.state, left.url);
  else navigate();
}

function forgetDialog() {
  const left = dialog;
  dialog = null;
  left?.onLeft();
  return left;
}

/**
 * @param {"pushState" | "replaceState"} how
 * @param {unknown} state
 * @returns {boolean} false if an embedding page blocks the History API, or its rate limit was reached
 */
export function writeEntry(how, state, url = location.href) {
  if (how === "pushState") forgetDialog();
  if (dialog) Object.assign(dialog, { state, url });

  try {
    history[how](state, "", url);
    return true;
  } catch {
    return false;
  }
}

/**
 * Adds an entry for a dialog, and returns the function that removes it.
 * @param {() => void} close called when the user leaves the entry
 */
export function addDialogEntry(close) {
  const entry = { id: performance.now(), url: location.href, state: history.state, onLeft: close };
  addEventListener("popstate", onPopState);
  writeEntry("replaceState", { ...entry.state, dialog: entry.id });
  if (writeEntry("pushState", entry.state)) dialog = entry;

  return () => {
    if (dialog !== entry) return;
    track(new Promise((onLeft) => Object.assign(entry, { onLeft })));
    history.back();
  };
}
