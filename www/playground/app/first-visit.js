// Keeps the page simple for first-time visitors: just the servers, one sentence and one button. The tools
// appear after the user's first action or at the end of the story, and are shown from the start on later
// visits. Their space is reserved, so the layout doesn't shift.

import { storedText, storeText } from "../../ui/storage.js";

/** @import { Page } from "../modes/types" */
/** @import { Frame } from "../../engine/types" */

const KEY = "consensus-playground.knows-the-page";

export class FirstVisit {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.isOver = Boolean(storedText(KEY));
  }

  /**
   * Reveals the tools once they are needed. They then stay visible.
   * @param {Frame} frame
   */
  follow(frame) {
    if (this.isOver || !this.hasMovedOn(frame)) return;

    this.isOver = true;
    this.page.redraw();
    storeText(KEY, "yes");
  }

  /**
   * True once the user has finished the story or done something that it didn't offer.
   * @param {Frame} frame
   */
  hasMovedOn({ off, storyWaits }) {
    const { router, lesson, story, sandbox } = this.page;
    if (router.returnTo || sandbox.isOpen || !lesson.isFirst || story.isOver) return true;
    // A run with a rule off is part of the story, so it doesn't count.
    return !story.onStory && !(off.length > 0 && storyWaits);
  }
}
