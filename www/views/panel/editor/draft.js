// Keeps what the author has written in the scenario editor for as long as the browser tab is open, whichever run is on
// screen. The draft is the text that they have edited since they last pressed Run. It joins the kept scenarios when it's
// played, or when another scenario takes its place in the editor.

import { readStorage, storedText, storeText } from "../../../ui/storage.js";

/** @param {string} key */
function stored(key) {
  return {
    get: () => storedText(key, "sessionStorage"),
    /** @param {string} text */
    set: (text) => storeText(key, text, "sessionStorage"),
    isStored: () => storedText(key, "sessionStorage") === readStorage(key, "sessionStorage"),
  };
}

const draft = stored("consensus-playground.draft");
/** The text that the draft is an edit of. */
const base = stored("consensus-playground.draft.base");
/** A JSON list, newest first. */
const kept = stored("consensus-playground.draft.kept");
/** The text of the file that was last opened or saved. */
const inFile = stored("consensus-playground.draft.file");

/**
 * True if a text has all of another one. The page only ever adds lines at the end.
 * @param {string} text
 * @param {string} other
 */
export const includesAll = (text, other) => text.startsWith(other.trimEnd());

/** Returns the draft, or an empty string if there is none. */
export const draftText = draft.get;

/** False if the browser has refused to store some of the author's text, which then only lasts as long as the page. */
export const isStored = () => draft.isStored() && kept.isStored();

/** @returns {string[]} */
const keptTexts = () => JSON.parse(kept.get() || "[]");

/** @param {string[]} texts */
function setKeptTexts(texts) {
  kept.set(JSON.stringify(texts));
  guardUnsavedText();
}

/**
 * @param {string} text
 * @param {string} editOf
 */
function setDraft(text, editOf) {
  const isDraft = text.trim() !== "" && text !== editOf;
  draft.set(isDraft ? text : "");
  base.set(isDraft ? editOf : "");
  guardUnsavedText();
}

/**
 * Records an edit that the author has made.
 * @param {string} before
 * @param {string} after
 */
export function noteEdit(before, after) {
  setDraft(after, draft.get() ? base.get() : before);
}

/** Moves the draft to the kept scenarios, where it replaces the version that was edited. */
export function keepDraft() {
  const text = draft.get();
  if (!text) return;

  dropIncluded(base.get());
  keep(text);
  setDraft("", "");
}

/** @param {string} text */
export function keep(text) {
  setKeptTexts([text, ...keptTexts().filter((other) => !includesAll(text, other))]);
}

/** @param {string} text */
export function discard(text) {
  setKeptTexts(keptTexts().filter((other) => other !== text));
}

/**
 * Removes the kept scenarios that this one includes.
 * @param {string} text
 */
function dropIncluded(text) {
  setKeptTexts(keptTexts().filter((other) => !includesAll(text, other)));
}

/**
 * Starts a draft from a whole text, and keeps the previous draft.
 * @param {string} text
 */
export function startDraft(text) {
  keepDraft();
  discard(text);
  setDraft(text, "");
}

/**
 * Returns the kept scenarios that the editor isn't showing, either as they are or with the author's edits.
 * @param {string} shown the text in the editor
 */
export function textsSetAside(shown) {
  return keptTexts().filter((text) => !includesAll(shown, text) && !includesAll(base.get(), text));
}

/**
 * Records that a file holds this text. The previous file's text doesn't need to be kept any more.
 * @param {string} text
 */
export function noteFile(text) {
  const previous = inFile.get();
  inFile.set(text);
  dropIncluded(includesAll(text, previous) ? "" : previous);
}

/** Makes the browser ask before it leaves the page, for as long as some text isn't in a file. */
export function guardUnsavedText() {
  const file = inFile.get();
  const texts = [draft.get(), ...textsSetAside("")];

  if (texts.every((text) => includesAll(file, text))) removeEventListener("beforeunload", confirmUnload);
  else addEventListener("beforeunload", confirmUnload);
}

/** @param {Event} event */
function confirmUnload(event) {
  event.preventDefault();
}
