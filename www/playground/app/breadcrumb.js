// Works out where the user is: which of the site's sections the page is showing, and the name of the view
// within it.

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
  const { lesson, title } = currentView(page);
  const name = lesson?.title ?? experimentName(title);
  if (!name || page.modes.wants.sheet || [START_TITLE, FREE].includes(name)) return nothing;

  // The sandbox's controls need the chapter's room.
  const { key, title: chapter } = (!page.sandbox.isOpen && lesson?.chapter) || {};
  const href = key === PUZZLES ? landingUrl("play", key) : courseUrl(key);
  return html`
    <nav class="path" aria-label="Breadcrumb" ?data-shared=${!isBuiltIn(title)}>
      ${chapter ? html`<a class="chapter" href=${href}>${chapter}</a>` : nothing}
      <span aria-current="page" title=${name}>${name}</span>
    </nav>`;
}

/**
 * Returns the title of the current view and its lesson, or the lesson in the URL until a run has opened.
 * @param {Page} page
 */
function currentView({ player: { info }, modes: { replacingMode }, address }) {
  if (replacingMode) return { title: replacingMode.title ?? "" };
  const lesson = findLesson(info ? { title: info.title } : { key: address.fragment.split("/")[0] });
  return { lesson, title: info?.title ?? "" };
}
