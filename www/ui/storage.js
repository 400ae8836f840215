// Wraps the browser's local and session storage. If it's blocked or full, a text lasts as long as the page.

/**
 * @typedef {"localStorage" | "sessionStorage"} StorageArea permanent storage, or storage for the current session
 */

/** @type {Map<string, { text: string, replaces: string }>} the texts that the browser refused, by area and key */
const refused = new Map();

/**
 * Returns the stored text, or an empty string if there is none.
 * @param {string} key
 * @param {StorageArea} [area]
 */
export function storedText(key, area = "localStorage") {
  const stored = readStorage(key, area);
  const inMemory = refused.get(`${area} ${key}`);
  // If another tab has written to the key since, its text is the newer one.
  return inMemory?.replaces === stored ? inMemory.text : stored;
}

/**
 * @param {string} key
 * @param {string} text an empty string removes the entry
 * @param {StorageArea} [area]
 * @returns {boolean} false if the text is only in memory
 */
export function storeText(key, text, area = "localStorage") {
  const isStored = writeStorage(key, text, area);
  if (isStored) refused.delete(`${area} ${key}`);
  else refused.set(`${area} ${key}`, { text, replaces: readStorage(key, area) });
  return isStored;
}

/** @type {(key: string, area?: StorageArea) => string} like `storedText`, without the fallback to memory */
export function readStorage(key, area = "localStorage") {
  try {
    return globalThis[area].getItem(key) ?? "";
  } catch {
    return "";
  }
}

/** @type {typeof storeText} like `storeText`, without the fallback to memory */
export function writeStorage(key, text, area = "localStorage") {
  try {
    if (text) globalThis[area].setItem(key, text);
    else globalThis[area].removeItem(key);
    return true;
  } catch {
    return false;
  }
}
