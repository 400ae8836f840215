// Fills in the parts of the landing pages that come from elsewhere: the shared header, the games' lengths, the
// puzzles, and the links to each protocol's first story. The lessons on the Learn page are added by course-page.mjs.

import { escaped } from "../../www/ui/escape.js";
import { at, readText } from "../tools.mjs";
import { course, protocols } from "./course.mjs";
import { headerOf } from "./header.mjs";

/** The landing pages' file names, without the extension. */
export const LANDING_PAGES = ["course", "play", "cluster"];
/** Every page that the header leads to, apart from the home page. */
export const SECTION_PAGES = [...LANDING_PAGES, "write"];

function puzzles() {
  const { lessons = [] } = course().find(({ key }) => key === "puzzles") ?? {};
  const items = lessons.map(
    ({ key, title }, n) =>
      `<li><a href="./#${key}" data-lesson="${key}"><span class="number">${n + 1}</span> <span>${escaped(title)}</span> <span class="minutes"></span></a></li>`,
  );
  return items.join("\n");
}

/** @param {string} game its folder's name */
function roundCount(game) {
  return String(JSON.parse(readText(at("www/playground/games", game, "rounds.json"))).length);
}

/** Lists the protocols other than the front page's, as in “A, B or C”. */
function otherStories() {
  const links = protocols()
    .slice(1)
    .map(({ key, name }) => `<a href="./?play=${key}">${escaped(name)}</a>`);
  return new Intl.ListFormat("en-GB", { type: "disjunction" }).format(links);
}

/** @satisfies {import("vite").Plugin} */
export const landingPagesPlugin = {
  name: "landing-pages",
  transformIndexHtml: (/** @type {string} */ html) =>
    html
      .replace(/<!-- header: (\w+) -->/, (_, section) => headerOf({ section }))
      .replace(/\{rounds of (\w+)\}/g, (_, game) => roundCount(game))
      .replace("<!-- the puzzles -->", puzzles)
      .replace("<!-- the other stories -->", otherStories),
};
