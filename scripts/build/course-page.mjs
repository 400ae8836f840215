// Generates the course page's content at build time, so that the page is readable without JavaScript.

import { escaped } from "../../www/ui/escape.js";
import { writePageUrl } from "../../www/ui/urls.js";
import { PROGRAM_ENTRIES, PROGRAMS_CHAPTER } from "../../www/workshop/editor/search-entries.js";
import { claims, course, essentialLessons, isQuestion, readingHtml } from "./course.mjs";
import { canDraw, pictureOf, pictures } from "./pictures.mjs";
import { listedQuestions, protocolLinks, questionList } from "./question-list.mjs";

/** @import { Chapter, Lesson } from "./course.mjs" */

/** The placeholders in www/course.html. */
const ESSENTIALS_PLACEHOLDER = "<!-- the essentials -->";
const COURSE_PLACEHOLDER = "<!-- the course -->";
const CLAIMS_PLACEHOLDER = "<!-- the claims -->";
const PROTOCOLS_PLACEHOLDER = "<!-- the protocols -->";
const QUESTIONS_PLACEHOLDER = "<!-- the questions -->";
const BUGS = "bugs-of-real-systems";

/**
 * Renders the card for an essential lesson.
 * @param {Lesson} lesson
 * @param {number} index
 */
function cardOf({ key, title, minutes }, index) {
  const picture = `<img src="./${pictureOf(key)}" width="140" height="128" loading="lazy" alt="">`;
  const heading = `<span class="number">${index + 1}</span> <b>${escaped(title)}</b>`;
  const duration = `<span class="minutes">${minutes} min</span>`;
  const progress = `<progress aria-hidden="true" max="1" value="0"></progress>`;
  return `<li><a href="./#${key}" data-lesson="${key}">${picture}${heading} ${duration}${progress}</a></li>`;
}

/**
 * Renders the text of one row in a chapter's list.
 * @param {string} name
 * @param {string} note the reading time, or where a bug was reported
 */
function rowText(name, note) {
  return `<span class="claim">${escaped(name)}</span> <span class="minutes">${escaped(note)}</span>`;
}

/**
 * @param {Chapter} chapter
 * @param {Lesson[]} allLessons
 */
function chapterOf(chapter, allLessons) {
  const { lessons, elsewhere } = chapter;
  const items = lessons.map((lesson) => {
    const text = rowText(lesson.title, lesson.report || `${lesson.minutes} min`);
    const link = `<a class="line" href="./#${lesson.key}" data-lesson="${lesson.key}" data-state="">${text}</a>`;
    return `<li${isQuestion(lesson) ? ' class="question"' : ""}>${link}</li>`;
  });
  for (const { step, report } of elsewhere) {
    const title = allLessons.find((lesson) => step.startsWith(`${lesson.key}/`))?.title ?? "";
    items.push(
      `<li class="elsewhere"><a class="line" href="./#${step}" data-state="">${rowText(title, report)}</a></li>`,
    );
  }
  return sectionOf(chapter, items);
}

/** Renders the list of lessons that open in Write your own. */
function programsChapter() {
  const items = PROGRAM_ENTRIES.map(
    ({ part, name, note }) =>
      `<li class="elsewhere"><a class="line" href="${writePageUrl(part)}" data-state="">${rowText(name, note)}</a></li>`,
  );
  return sectionOf(PROGRAMS_CHAPTER, items);
}

/**
 * @param {Pick<Chapter, "key" | "title" | "about" | "reading">} chapter
 * @param {string[]} items the rendered rows
 */
function sectionOf({ key, title, about, reading }, items) {
  const source = reading && `<p class="reading"><b>Reading:</b> ${readingHtml(reading)}</p>`;
  const heading = `<div><h2>${escaped(title)}</h2><p>${escaped(about)}</p>${source}</div>`;
  return `<section id="${key}">${heading}<ol>${items.join("")}</ol></section>`;
}

/**
 * The answer describes its link, which takes the focus after a guess, so that a screen reader reads both.
 * @param {ReturnType<typeof claims>[number]} claim
 * @param {number} n
 */
function claimOf({ verdict, label, claim, answer, step }, n) {
  const link = `<a href="./#${step}" aria-label="See it: ${escaped(claim)}" aria-describedby="answer-${n}">See it</a>`;
  const text = `<span id="answer-${n}"><b>${label}.</b> ${escaped(answer)}</span>`;
  return `<li data-verdict="${verdict}"><div>${escaped(claim)}</div><p>${text} ${link}</p></li>`;
}

/**
 * Returns the values for placeholders such as `{claims}`.
 * @param {Lesson[]} cards
 * @returns {Record<string, number | string>}
 */
function valuesOf(cards) {
  return {
    questions: listedQuestions().length,
    claims: claims().length,
    first: cards[0].key,
    essentials: cards.length,
    minutes: cards.reduce((sum, { minutes }) => sum + minutes, 0),
  };
}

/**
 * Fills in the course page and emits the pictures for its cards.
 * @satisfies {import("vite").Plugin}
 */
export const coursePagePlugin = {
  name: "course-page",
  transformIndexHtml(html) {
    if (!html.includes(COURSE_PLACEHOLDER)) return html;
    const chapters = course();
    const all = chapters.flatMap(({ lessons }) => lessons);
    const cards = essentialLessons().flatMap(({ key }) => all.filter((one) => one.key === key));
    const values = valuesOf(cards);
    // The programs follow the built-in protocols.
    const sections = chapters.flatMap((one) => [
      ...(one.key === BUGS ? [programsChapter()] : []),
      chapterOf(one, all),
    ]);
    return html
      .replace(ESSENTIALS_PLACEHOLDER, () => cards.map(cardOf).join("\n"))
      .replace(COURSE_PLACEHOLDER, () => sections.join("\n"))
      .replace(CLAIMS_PLACEHOLDER, () => claims().map(claimOf).join("\n"))
      .replace(/\{(\w+)\}/g, (_, name) => String(values[name]))
      .replace(PROTOCOLS_PLACEHOLDER, protocolLinks)
      .replace(QUESTIONS_PLACEHOLDER, questionList);
  },
  async generateBundle() {
    if (!canDraw()) return;
    for (const [fileName, source] of await pictures()) this.emitFile({ type: "asset", fileName, source });
  },
};
