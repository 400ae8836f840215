// The form in which a screen's memory is stored, in its history entry or in the browser tab. Only the page writes it, so
// its version says what it holds and nothing else is checked.

import { storedText, storeText } from "../../ui/storage.js";

/** @import { Memory } from "./types" */

const VERSION = 1;

/** @param {Memory} memory */
export const toStored = (memory) => JSON.stringify({ ...memory, version: VERSION });

/**
 * Returns the memory in some JSON. It's empty for another version's, whose screen then opens from its link.
 * @param {string} json
 * @returns {Memory}
 */
export function fromStored(json) {
  const { version, ...memory } = JSON.parse(json) ?? {};
  if (version === undefined) return upgraded(memory);
  return version === VERSION ? memory : {};
}

/**
 * Upgrades an entry without a version, in which the workshop's and the games' keys were at the top level.
 * @param {any} old
 * @returns {Memory}
 */
function upgraded(old) {
  if (old.draft) return { workshop: old };
  if (old.returnTo) old.returnTo = upgraded(old.returnTo);

  // Share didn't record which captions the author had reworded, so all of them count as theirs.
  const steps = [old.edits?.draft, old.earlierDraft].flatMap((draft) => draft?.steps ?? []);
  for (const step of steps) step.proposed = step.caption;
  if (!old.votes) return old;

  // An attempt without `keys` was at a puzzle that the games no longer have.
  const { position, continued, votes, signature, unsavedMoves } = old;
  const attempt = position.attempt?.keys && position.attempt;
  return { game: { position: { ...position, attempt }, continued, votes, signature, unsavedMoves } };
}

/** A copy of a screen's link and memory, which lasts as long as the browser tab. */
export class ScreenCopy {
  /** @param {string} key its key in the session storage */
  constructor(key) {
    this.linkKey = key;
    this.memoryKey = `${key}.memory`;
  }

  /** Empty if there is no copy. */
  get link() {
    return storedText(this.linkKey, "sessionStorage");
  }

  get memory() {
    return fromStored(storedText(this.memoryKey, "sessionStorage") || "{}");
  }

  /**
   * @param {string} link
   * @param {Memory} memory
   */
  write(link, memory) {
    this.clear(); // if the storage is full, an older memory mustn't be taken for this link's
    storeText(this.linkKey, link, "sessionStorage");
    storeText(this.memoryKey, toStored(memory), "sessionStorage");
  }

  clear() {
    for (const key of [this.linkKey, this.memoryKey]) storeText(key, "", "sessionStorage");
  }
}
