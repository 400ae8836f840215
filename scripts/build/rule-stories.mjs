// Reads the rules' stories in Node. The page gets them from www/content/rule-stories.js, which needs Vite.

import { existsSync } from "node:fs";
import path from "node:path";
import { listFiles } from "../files.mjs";
import { at, readText } from "../tools.mjs";
import { titleOf } from "./raw-text.mjs";

const FOLDER = at("www", "content", "rules");
const OPENING = "opening";

/**
 * Returns the scenario of a rule's story, or an empty string if it has none.
 * @param {string} protocol
 * @param {string} rule
 */
export function recordedStory(protocol, rule) {
  const file = path.join(FOLDER, protocol, `${rule}.scenario`);
  return existsSync(file) ? readText(file) : "";
}

/**
 * Returns a short run with every rule on.
 * @param {string} protocol
 */
export function openingRun(protocol) {
  return recordedStory(protocol, OPENING);
}

/**
 * Returns the question that is the title of a rule's story, or an empty string if the rule has no story.
 * @param {string} protocol
 * @param {string} rule
 */
export function questionOf(protocol, rule) {
  return titleOf(recordedStory(protocol, rule));
}

/**
 * Returns the keys of a protocol's rules that have a story.
 * @param {string} protocol
 */
export function rulesWithStories(protocol) {
  const files = listFiles(path.join(FOLDER, protocol), ".scenario");
  const names = files.map((file) => path.basename(file, ".scenario"));
  return names.filter((name) => name !== OPENING);
}
