// Draws the thumbnails on the course page's cards by playing each lesson in the engine.

import { card, gapsCard } from "../../www/playground/course/card.js";
import { pictureFile } from "../../www/views/pictures/markup.js";
import { momentOf, openRun, sourceOf } from "../picture/draw.mjs";
import { course, essentialLessons } from "./course.mjs";
import { isBuilt, loadEngine } from "./engine.mjs";

/** Returns true once the engine that plays the lessons has been built. */
export const canDraw = () => isBuilt("engine");

/**
 * Returns the SVG source of every thumbnail, by file name.
 * @returns {Promise<Map<string, string>>}
 */
export async function pictures() {
  const all = new Map();
  const lessons = course().flatMap((chapter) => chapter.lessons);
  for (const { key, shows, step } of essentialLessons()) {
    const name = lessons.find((lesson) => lesson.key === key)?.title ?? "";
    const picture = await (step ? momentCard(key, name, step, shows === "client") : crashCard(key, name));
    all.set(pictureOf(key), pictureFile(picture));
  }
  return all;
}

/**
 * Draws the servers at one step of a lesson.
 * @param {string} key
 * @param {string} name
 * @param {string} step
 * @param {boolean} hasClient
 */
async function momentCard(key, name, step, hasClient) {
  const run = await openRun(sourceOf(key));
  const { frame } = momentOf(run, step);
  run.free();
  return card(frame, name, hasClient);
}

/**
 * Draws how long each protocol goes without a leader after the same crash.
 * @param {string} key
 * @param {string} name
 */
async function crashCard(key, name) {
  const { Beside } = await loadEngine();
  const session = Beside.fromText(sourceOf(key).text);
  const { sides } = session.comparison();
  session.free();
  return gapsCard(
    sides.map(({ without }) => without),
    name,
  );
}

/**
 * Returns the path of a lesson's thumbnail, relative to the site root.
 * @param {string} key
 */
export function pictureOf(key) {
  return `course/${key}.svg`;
}
