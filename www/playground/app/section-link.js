// Follows a link to one of the site's sections, from the header or from the first screen's hint.

/** @import { SectionKey } from "../../ui/sections.js" */
/** @import { Page } from "../modes/types" */

/**
 * Handles a click on a section's link. The rules and the sandbox are part of this page, so they open without a reload.
 * @param {Page} page
 * @param {SectionKey} section
 * @param {Event} event
 */
export function follow(page, section, event) {
  const { ctrlKey, metaKey, shiftKey, altKey } = /** @type {MouseEvent} */ (event);
  page.lesson.linkHere(); // saves the sandbox's run as it is now
  const isRoute = section === "rules" || section === "sandbox";
  if (!isRoute || ctrlKey || metaKey || shiftKey || altKey) return;
  event.preventDefault();
  page.enter(section);
}
