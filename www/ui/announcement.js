// A live region that tells screen readers what has just appeared, and leaves out what they have already read.

import { html, noChange } from "lit";
import { Directive, directive } from "lit/directive.js";
import { withNames } from "./names.js";

/** @import { Naming } from "./names.js" */

/**
 * The sentences that describe the screen, or null while it's on its way to a result.
 * @typedef {string[] | null} Announcement
 */

class NewSentences extends Directive {
  /** @type {string[]} */
  previous = [];

  /**
   * @param {Announcement} sentences
   * @param {Naming} naming
   * @param {boolean} isMuted
   */
  render(sentences, naming, isMuted) {
    if (!sentences) return noChange;
    const added = sentences.filter((sentence) => sentence && !this.previous.includes(sentence));
    this.previous = sentences;

    // Emptying the region lets the same sentence be announced again later.
    if (isMuted || sentences.length === 0) return "";
    return added.length > 0 ? withNames(added.join(" "), naming) : noChange;
  }
}

const newSentences = directive(NewSentences);

/**
 * @param {Announcement} sentences
 * @param {Naming} naming
 * @param {boolean} [isMuted] true to treat the sentences as read without announcing them
 */
export function renderAnnouncement(sentences, naming, isMuted = false) {
  return html`<p class="sr" aria-live="polite">${newSentences(sentences, naming, isMuted)}</p>`;
}
