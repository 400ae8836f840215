// Stores the scenarios that the author has written, one draft for each. A draft is found by its text, so an edit can only
// ever overwrite the version that the author had in front of them, whichever browser tab or history entry that was in.

import { DraftStore } from "../../../ui/draft-store.js";
import { readStorage, storedText, storeText, writeStorage } from "../../../ui/storage.js";

/** @typedef {import("../../../ui/draft-store.js").Version & { text: string }} Draft */

const HELD = "consensus-playground.held-scenario";
/** The session storage key under which earlier versions kept the author's scenarios. */
const OLD_KEY = "consensus-playground.draft";

/** @type {DraftStore<Draft>} */
const store = new DraftStore("consensus-playground.scenario.", (stored) =>
  typeof stored.text === "string" ? stored : null,
);

/** @type {Set<string>} the scenarios that have been saved as files */
export const savedAsFiles = new Set();

/** Returns the drafts, most recently edited first. */
export const savedDrafts = () => store.list();

/** @param {string} text */
const draftOf = (text) => savedDrafts().find((draft) => draft.text === text);

/** Returns the text that stays in this browser tab's editor because it hasn't been run yet, or an empty string. */
export const heldText = () => storedText(HELD, "sessionStorage");

/** @param {string} text a blank one lets the editor follow the run again */
export const hold = (text) => storeText(HELD, text.trim() && text, "sessionStorage");

/**
 * Stores a scenario, unless a draft already has it.
 * @param {string} text
 * @param {string[]} [editOf] its earlier versions. It replaces the first one that has a draft
 */
export function keep(text, editOf = []) {
  if (draftOf(text)) return;

  const edited = editOf.map(draftOf).find(Boolean);
  if (text.trim()) store.save({ id: "", savedAt: 0, storedAt: 0, ...edited, text });
  else if (edited) store.delete(edited.id);
}

/** @param {string} text */
export function discard(text) {
  const draft = draftOf(text);
  if (draft) store.delete(draft.id);
}

/** True if closing the page would lose some text, because the browser refused to store it and no file has it. */
export const isUnsaved = () => [...store.unsaved.values()].some(({ text }) => !savedAsFiles.has(text));

/** Moves an earlier version's scenarios into the store. They are only removed once it has all of them. */
export function migrateDrafts() {
  const draft = readStorage(OLD_KEY, "sessionStorage");
  /** @type {string[]} */
  const kept = JSON.parse(readStorage(`${OLD_KEY}.kept`, "sessionStorage") || "[]");

  for (const text of [draft, ...kept].reverse()) keep(text);
  if (draft && !heldText()) hold(draft);
  if (isUnsaved()) return;

  for (const suffix of ["", ".base", ".kept", ".file"]) writeStorage(OLD_KEY + suffix, "", "sessionStorage");
}
