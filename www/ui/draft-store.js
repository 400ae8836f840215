// Stores what the user writes in the browser's local storage. Each draft has its own key, and a draft that another tab
// has changed is never overwritten, so two tabs can't destroy each other's work.

import { readStorage, writeStorage } from "./storage.js";

/**
 * What the store needs of every draft.
 * @typedef {object} Version
 * @property {string} id empty until the draft is first saved
 * @property {number} savedAt when it was last edited, in milliseconds since 1970
 * @property {number} storedAt the `savedAt` of the last version that reached the browser's storage
 */

/** @typedef {"saved" | "forked" | "failed"} SaveOutcome */

/** @template {Version} Draft */
export class DraftStore {
  /**
   * The drafts that the browser refused to store, by ID. Unlike other stored values, they must outlast another tab's write.
   * @type {Map<string, Draft>}
   */
  unsaved = new Map();

  /**
   * @param {string} prefix the start of each draft's storage key
   * @param {(stored: any) => Draft | null} parse returns null for a damaged draft
   */
  constructor(prefix, parse) {
    this.prefix = prefix;
    this.parse = parse;
  }

  /**
   * Returns a saved draft, or null if it is missing or damaged.
   * @param {string} id
   */
  read(id) {
    return this.unsaved.get(id) ?? this.#readStored(id);
  }

  /** @param {string} id */
  #readStored(id) {
    try {
      return this.parse({ ...JSON.parse(readStorage(this.prefix + id)), id });
    } catch {
      return null;
    }
  }

  /** Returns the saved drafts, most recently edited first. */
  list() {
    const { prefix } = this;
    const stored = storedKeys().flatMap((key) => (key.startsWith(prefix) ? [key.slice(prefix.length)] : []));
    return [...new Set([...stored, ...this.unsaved.keys()])]
      .flatMap((id) => this.read(id) ?? [])
      .sort((a, b) => b.savedAt - a.savedAt);
  }

  /**
   * Saves a draft. If another tab has saved it in the meantime, this version becomes a new draft instead.
   * @param {Draft} draft
   * @param {() => Partial<Draft>} [distinguish] returns the fields that set a new draft apart from the others
   * @returns {{ draft: Draft, outcome: SaveOutcome }}
   */
  save(draft, distinguish) {
    const stored = this.#readStored(draft.id);
    const isForked = stored !== null && stored.savedAt !== draft.storedAt;
    // The time also serves as the version number, so it must change with every save.
    const savedAt = Math.max(Date.now(), (stored?.savedAt ?? 0) + 1);
    const identity = draft.id && !isForked ? {} : { id: this.#unusedId(savedAt), ...distinguish?.() };
    const edited = { ...draft, savedAt, ...identity };
    const saved = { ...edited, storedAt: savedAt };

    this.unsaved.delete(draft.id);
    if (!writeStorage(this.prefix + saved.id, JSON.stringify(saved))) {
      this.unsaved.set(edited.id, edited);
      return { draft: edited, outcome: "failed" };
    }

    return { draft: saved, outcome: isForked ? "forked" : "saved" };
  }

  /** @param {number} now */
  #unusedId(now) {
    let id = now;
    while (this.read(String(id))) id += 1;
    return String(id);
  }

  /**
   * Changes a saved draft's details. That isn't a new version, so it doesn't conflict with another tab's edits.
   * @param {string} id
   * @param {Partial<Draft>} fields
   */
  amend(id, fields) {
    const refused = this.unsaved.get(id);
    if (refused) this.unsaved.set(id, { ...refused, ...fields });

    const stored = this.#readStored(id);
    if (stored) writeStorage(this.prefix + id, JSON.stringify({ ...stored, ...fields }));
  }

  /** @param {string} id */
  delete(id) {
    this.unsaved.delete(id);
    writeStorage(this.prefix + id, "");
  }
}

function storedKeys() {
  try {
    return Array.from({ length: localStorage.length }, (_, n) => localStorage.key(n) ?? "");
  } catch {
    return [];
  }
}
