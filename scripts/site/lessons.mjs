// Generates a standalone page for each lesson, bug and puzzle. URL fragments never reach the server, so
// search engines and link previews need a real page per lesson. Without JavaScript, the page shows a picture
// of each step; with JavaScript, it also has a live figure.

import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { DirectEngine } from "../../www/engine/direct.js";
import { escaped } from "../../www/ui/escape.js";
import { pictureFile } from "../../www/views/pictures/markup.js";
import { cardsOf } from "../../www/views/pictures/story.js";
import { storyMoments } from "../../www/views/pictures/story-moments.js";
import { stepsOf } from "../../www/views/player/story/story.js";
import { STORY } from "../../www/views/stage/presets.js";
import { course, essentialLessons, movedLessons, readingHtml, unlisted } from "../build/course.mjs";
import { loadEngine } from "../build/engine.mjs";
import { momentOf, openRun } from "../picture/draw.mjs";
import { at, readText } from "../tools.mjs";
import { altText, page, previewOf, truncate } from "./pages.mjs";

/** @import { Site } from "./make.mjs" */
/** @import { Question } from "./questions.mjs" */
/** @import { Frame } from "../../www/engine/types" */
/** @import { Step } from "../../www/views/player/story/story.js" */

/** The script that opens the figure at the step given in the URL. */
const OPENER = "lesson.js";
const FOLDER = "lessons";
/** The width of a step's picture, in pixels. */
const WIDTH = 560;

/**
 * Writes every lesson's page, and a forwarding page for each lesson that has moved.
 * @param {Question[]} questions
 * @param {Site} site
 */
export async function writeLessons(questions, site) {
  const all = [...course(), unlisted()].flatMap(({ key, title, reading, lessons }) =>
    lessons.map((one) => ({
      ...one,
      chapter: { key, title, reading },
      questions: questions.filter(({ answer }) => answer.lesson?.key === one.key),
    })),
  );
  const cards = essentialLessons().flatMap(({ key }) => all.filter((one) => one.key === key));
  for (const lesson of all) {
    const plan = cards.includes(lesson) ? cards : all;
    const next = plan.slice(plan.indexOf(lesson) + 1).find(({ chapter }) => chapter.title);
    await writeLesson(lesson, next, site);
  }
  for (const [oldKey, destination] of Object.entries(movedLessons())) {
    const [key, step] = destination.split("/");
    const { title } = all.find((one) => one.key === key) ?? { title: key };
    const about = {
      title,
      description: title,
      file: `${FOLDER}/${oldKey}.html`,
      picture: `${FOLDER}/${key}/preview.png`,
    };
    const body = `    <main><p>This lesson has moved: <a href="./${key}.html${step ? `#${step}` : ""}">${escaped(title)}</a></p></main>`;
    writeFileSync(path.join(site.out, about.file), page(about, body, "../", site));
  }
}

/** @typedef {{ key: string, title: string, reading: string }} Chapter */
/** @typedef {{ key: string, title: string, chapter: Chapter, questions: Question[] }} Lesson */

/**
 * @param {Lesson} lesson
 * @param {Lesson | undefined} next
 * @param {Site} site
 */
async function writeLesson({ key, title, chapter, questions }, next, site) {
  const text = readText(at("www", "lessons", chapter.key, `${key}.scenario`));
  const run = await openRun({ text });
  const steps = stepsOf(run.info());
  const folder = path.join(site.out, FOLDER, key);
  mkdirSync(folder, { recursive: true });

  const { Run } = await loadEngine();
  const moments = await storyMoments(new DirectEngine(Run, run));
  const preset = { ...STORY, hasEverydayWords: key === essentialLessons()[0].key };
  const pictures = cardsOf(moments, { width: WIDTH, preset, isBare: true });
  let first = title;
  const items = steps.map((step, n) => {
    const { moment } = moments[n];
    writeFileSync(path.join(folder, `${n + 1}.svg`), pictureFile(pictures[n]));
    if (n === 0) first = stepText(step, moment.frame);
    return itemOf(step, moment.frame, `${key}/${n + 1}.svg`);
  });
  const asked = steps.findIndex(({ kind }) => kind === "ask");
  const previewMoment = momentOf(
    run,
    steps.length ? String((asked < 0 ? steps.length >> 1 : asked) + 1) : undefined,
  );
  writeFileSync(path.join(folder, "preview.png"), await previewOf(previewMoment, title));
  run.free();
  const about = {
    title,
    description: truncate(first),
    section: chapter.key === "puzzles" ? "play" : "learn",
    file: `${FOLDER}/${key}.html`,
    picture: `${FOLDER}/${key}/preview.png`,
  };
  const body = bodyOf({ key, title, chapter, questions, next, items });
  writeFileSync(path.join(site.out, about.file), page(about, body, "../", site, [OPENER]));
}

/**
 * Returns a step's text with the run's values filled in.
 * @param {Step} step
 * @param {Frame} frame
 */
function stepText({ line, text }, { said }) {
  return said.find((one) => one.line === line)?.text ?? text;
}

/**
 * Renders one step as a list item.
 * @param {Step} step
 * @param {Frame} frame
 * @param {string} picture
 */
function itemOf(step, frame, picture) {
  const { line, kind } = step;
  const said = stepText(step, frame);
  const answers = frame.pause?.line === line ? frame.pause.answers : [];
  const list = answers.map((answer) => `<li>${escaped(answer.text)}</li>`).join("");
  const paragraph = kind === "caption" ? `<p>${escaped(said)}</p>` : `<p class="asks">${escaped(said)}</p>`;
  return `        <li>
          <div>${paragraph}${list && `<ul>${list}</ul>`}</div>
          <img src="./${picture}" width="${WIDTH}" loading="lazy" alt="${escaped(altText(frame))}">
        </li>`;
}

/** @param {Lesson & { next: Lesson | undefined, items: string[] }} lesson */
function bodyOf({ key, title, chapter, questions, next, items }) {
  const reading = chapter.reading && `      <p class="small">Reading: ${readingHtml(chapter.reading)}</p>\n`;
  const onward = next
    ? `Next: <a href="./${next.key}.html">${escaped(next.title)}</a>`
    : `<a href="../course.html">Back to the course</a>`;
  return `    <main>
      <p class="chapter"><a href="../course.html#${chapter.key}">${escaped(chapter.title || "The course")}</a></p>
      <h1>${escaped(title)}</h1>
      <consensus-playground link="${key}" height="480"><a href="../#${key}">Play this lesson</a></consensus-playground>
      <p class="open"><a class="go" href="../#${key}">Open it in the playground</a></p>
${reading}${questionList(questions)}      <h2>Step by step</h2>
      <ol class="steps">
${items.join("\n")}
      </ol>
      <p class="next">${onward}</p>
    </main>`;
}

/**
 * Renders links to the questions about a lesson's rules. Paxos and Multi-Paxos share some, so a mixed list says which
 * is which.
 * @param {Question[]} questions
 */
function questionList(questions) {
  if (questions.length === 0) return "";

  const items = questions.map(({ address, title, protocol }) => {
    const note = protocol === questions[0].protocol ? "" : ` (${escaped(protocol.name)})`;
    return `<li><a href="../${address}.html">${escaped(title)}</a>${note}</li>`;
  });
  return `      <h2>Related questions</h2>\n      <ul class="related">${items.join("\n")}</ul>\n`;
}
