// Works out where the user is: which of the site's sections the page is showing, and the name of the view
// within it.

import { ref } from "lit/directives/ref.js";
import { findLesson, isBuiltIn, PUZZLES, START_TITLE } from "../../content/scenarios.js";
import { FREE } from "../../content/titles.js";
import { html, nothing } from "../../ui/element.js";
import { courseUrl, landingUrl } from "../../ui/urls.js";
import { MODES } from "../modes/registry.js";
import { experimentName } from "../sandbox/experiment-story.js";

/** @import { SectionKey } from "../../ui/sections.js" */
/** @import { Page } from "../modes/types" */

/**
 * Returns the current section, or an empty string for the home page and for a shared story.
 * @param {Page} page
 * @returns {SectionKey | ""}
 */
export function sectionOf(page) {
  const { activity } = page.modes;
  if (activity) return MODES[activity].section ?? "";
  const { lesson, title } = currentView(page);
  if (isInSandbox(page) || title === FREE) return "sandbox";
  if (lesson) return lesson.chapter.key === PUZZLES ? "play" : "learn";
  return title === START_TITLE && !page.lesson.isFirst ? "learn" : "";
}

/** @param {Page} page */
export function isInSandbox({ sandbox, modes }) {
  return sandbox.isOpen && !modes.activity;
}

/**
 * Renders the name of the current view, after its chapter if it's a lesson.
 * @param {Page} page
 */
export function renderBreadcrumb(page) {
  const { lesson, name } = currentView(page);
  if (!name || page.modes.wants.sheet || isShared(page)) return nothing;

  // The sandbox's controls need the chapter's room.
  const { key, title: chapter } = (!page.sandbox.isOpen && lesson?.chapter) || {};
  const href = key === PUZZLES ? landingUrl("play", key) : courseUrl(key);
  return html`
    <nav class="path" aria-label="Breadcrumb" ${ref(fitChapter)}>
      ${chapter ? html`<a class="chapter" href=${href}>${chapter}</a>` : nothing}
      <span role="heading" aria-level="2" aria-current="page" title=${name}>${name}</span>
    </nav>`;
}

/** @type {ResizeObserver | undefined} */
let observer;

/**
 * Leaves the chapter out of a breadcrumb whenever it would be cut off.
 * @param {Element} [path] undefined once it has been removed
 */
function fitChapter(path) {
  observer?.disconnect();
  if (!path) return;

  const fit = () => {
    const chapter = path.querySelector("a");
    if (!chapter) return;
    chapter.hidden = false;
    chapter.hidden = chapter.scrollWidth > chapter.clientWidth;
  };
  // An observer mustn't resize what it watches in the same frame.
  observer = new ResizeObserver(() => requestAnimationFrame(fit));
  for (const box of [path, document.documentElement]) observer.observe(box);
}

/**
 * Renders a shared run's title in a row of its own, because the recipient hasn't seen it anywhere else.
 * @param {Page} page
 */
export function renderSharedTitle(page) {
  if (!isShared(page)) return nothing;
  return html`<section class="shared-title" aria-label="Title" dir="auto">
    <span role="heading" aria-level="2">${currentView(page).name}</span>
  </section>`;
}

/**
 * Returns the name of the story on screen, or an empty string for the first story and for a run that has none.
 * @param {Page} page
 */
export function storyName(page) {
  return page.story.steps.length > 0 && !page.lesson.isFirst ? currentView(page).name : "";
}

/**
 * True for a link or a story with a title that isn't one of the course's.
 * @param {Page} page
 */
function isShared(page) {
  const { title, name } = currentView(page);
  const screen = page.screen().name;
  const isLink = "link" in page.run.source && ["sandbox", "comparison"].includes(screen);
  return name !== "" && !isBuiltIn(title) && (isLink || screen === "lesson");
}

/**
 * Returns the current view's title, the name to show for it and its lesson. Until a run has opened, that is the
 * lesson in the URL.
 * @param {Page} page
 */
function currentView({ player: { info }, modes: { replacingMode }, address }) {
  const key = address.fragment.split("/")[0];
  const lesson = replacingMode ? undefined : findLesson(info ? { title: info.title } : { key });
  const title = (replacingMode ?? info)?.title ?? "";
  const name = lesson?.title ?? experimentName(title);
  return { lesson, title, name: [START_TITLE, FREE].includes(name) ? "" : name };
}
