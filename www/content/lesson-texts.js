// Loads a lesson's scenario text. The table of lesson URLs is a separate module because the first screen
// doesn't need it.

import { editDistance } from "../ui/letters.js";

/** @type {Record<string, () => Promise<string>>} */
const LESSONS = /** @type {any} */ (
  import.meta.glob("../lessons/*/*.scenario", { query: "?raw", import: "default" })
);

const KEYS = new Map(Object.keys(LESSONS).map((path) => [path.replace(/^.*\/|\.scenario$/g, ""), path]));

/**
 * Returns a lesson's text. Throws if there is no such lesson, suggesting a similar name if there is one.
 * @param {string} key
 */
export async function lessonText(key) {
  const path = KEYS.get(key);
  if (path) return LESSONS[path]();
  const near = nearest(key);
  throw new Error(`there is no lesson with this name${near ? `; did you mean “${near}”?` : ""}`);
}

/**
 * Returns the lesson key that is closest to `key`, or the only one that starts with it. Empty if there is
 * none.
 * @param {string} key
 */
function nearest(key) {
  const candidates = [...KEYS.keys()].map((name) => ({ name, count: editDistance(key, name) }));
  const [near] = candidates.sort((a, b) => a.count - b.count);
  if (near.count <= key.length / 3) return near.name;

  const completions = candidates.filter(({ name }) => name.startsWith(key));
  return completions.length === 1 ? completions[0].name : "";
}
