// An in-memory replacement for the browser's local storage.

import { vi } from "vitest";

/** Replaces local storage for the current test. Setting `isFull` on the result makes writes fail. */
export function stubStorage() {
  /** @type {Map<string, string>} */
  const texts = new Map();
  const storage = {
    isFull: false,
    get length() {
      return texts.size;
    },
    key: (/** @type {number} */ index) => [...texts.keys()][index] ?? null,
    getItem: (/** @type {string} */ key) => texts.get(key) ?? null,
    removeItem: (/** @type {string} */ key) => texts.delete(key),
    setItem(/** @type {string} */ key, /** @type {string} */ text) {
      if (storage.isFull) throw new DOMException("the storage is full", "QuotaExceededError");
      texts.set(key, text);
    },
  };
  vi.stubGlobal("localStorage", storage);
  return storage;
}
