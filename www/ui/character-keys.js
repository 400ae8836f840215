// Lets the user switch off the shortcuts that are a single character, which speech input can trigger by accident
// (WCAG 2.1.4). A figure doesn't need this, because its shortcuts only work while it has the focus.

import { storedText, storeText } from "./storage.js";

const SETTING = "consensus-playground.character-keys";

/** Matches a key that types something, unlike the space bar or a named key such as `Enter`. */
const CHARACTER = /^[^ ]\p{M}*$/u;

export function areCharacterKeysOn() {
  return storedText(SETTING) !== "off";
}

/** @param {boolean} isOn */
export function setCharacterKeys(isOn) {
  storeText(SETTING, isOn ? "" : "off");
}

/**
 * True for a key press that must not act as a shortcut.
 * @param {Pick<KeyboardEvent, "key" | "ctrlKey" | "metaKey">} event
 */
export function isSwitchedOff({ key, ctrlKey, metaKey }) {
  return !ctrlKey && !metaKey && CHARACTER.test(key) && !areCharacterKeysOn();
}
