// The first screen: a challenge and a single button. It plays once how the value that must not be lost was saved, and
// holds there. The user's actions start from that moment.

import { html } from "../../ui/element.js";
import { prefersReducedMotion } from "../../ui/media-queries.js";
import { storedText, storeText } from "../../ui/storage.js";
import { withChallenge } from "./challenge.js";
import { HINT, INTRODUCTION } from "./first-screen-text.js";
import { follow } from "./section-link.js";

/** @import { Content } from "../../views/player/story/story-bar.js" */
/** @import { Page } from "../modes/types" */

/** The storage key that records that the user has cut a link. */
const CUT = "consensus-playground.cut";
/** A time after the story's first pause, in microseconds. */
const LATER = 5_000_000;
/** The caption of the run without the rule, up to its violation. */
const FATAL_VOTE = "Without the rule, n2 votes for n3, which doesn't have x=1.";

export class FirstScreen {
  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    /** True until the replay has finished or the user has ended it. */
    this.isReplaying = false;
  }

  /** The invitation shown on the first screen's button, or null once the user has moved on. */
  get invitation() {
    const { player, story, lesson } = this.page;
    const invitation = player.info?.story.find(({ kind }) => kind === "invite");
    const isHere = lesson.isFirst && story.onStory && invitation && story.line <= invitation.line;
    return isHere ? invitation : null;
  }

  /**
   * True if the scissors hint should be shown. It appears on the first screen and at the end of the first
   * story, until the user has cut a link.
   */
  get hintsAtCuts() {
    const { story, lesson } = this.page;
    if (!lesson.isFirst || storedText(CUT)) return false;
    return (story.onStory && story.isOver) || this.invitation !== null;
  }

  /** True during the first story's own run without its rule, until the user acts in it. */
  get isRuleOff() {
    const { player, story, lesson, presenter } = this.page;
    const isInvited = lesson.isFirst && story.last?.pause?.does === "without";
    return isInvited && player.isWithoutRule && presenter.actionCount === 0;
  }

  /** The headline of the user's own run, if there is one. In the first story, it answers the challenge. */
  get headline() {
    const { lesson, presenter } = this.page;
    const headline = presenter.feed?.headline;
    return headline && lesson.isFirst ? withChallenge(headline) : headline;
  }

  /** Remembers that the user has cut a link in the first story, and no longer needs the hint. */
  noteCuts() {
    const { player, lesson } = this.page;
    if (lesson.isFirst && player.frame?.cuts.length && !storedText(CUT)) storeText(CUT, "yes");
  }

  /**
   * Plays from the first caption until the value is saved.
   * @param {import("../../views/player/cursor.js").Cursor} cursor
   * @param {boolean} [skips] true to go straight to that moment, for a user who has come back
   */
  async begin(cursor, skips = false) {
    const { player, story } = this.page;
    if (skips || prefersReducedMotion()) {
      await cursor.runTo(LATER);
      return;
    }

    this.isReplaying = true;
    await cursor.seekLine(story.steps[0].line);
    if (!this.isReplaying) return; // the user interacted in the meantime

    player.playTo(({ pause }) => pause !== null).then((isThere) => isThere && this.stop());
  }

  /** Ends the replay at the moment the value is saved, so that the user's actions start from there. */
  end() {
    if (!this.isReplaying) return;
    const { player, reportErrors } = this.page;
    this.stop();
    if (this.invitation) reportErrors(player.move((cursor) => cursor.runTo(LATER)));
  }

  /** Notes that the replay is over. */
  stop() {
    this.isReplaying = false;
  }

  /**
   * Returns the story bar's content for the first screen, and for its story's run without the rule.
   * @param {Content} content
   * @returns {Content}
   */
  content(content) {
    const { invitation } = this;
    const { impact } = this.page.presenter;
    // The broken guarantee's name would mean nothing yet.
    if (this.isRuleOff && content.tone === "failure" && impact) return { ...content, detail: impact.how };
    if (this.isRuleOff && !impact) return { ...content, text: FATAL_VOTE };
    if (!invitation) return content;

    const { text } = content.steps[0] ?? content;
    const offer = { kind: "proceed", words: invitation.text, lit: true };
    return {
      ...content,
      tone: "standalone",
      isPast: false,
      steps: [],
      heading: "",
      text: "",
      headline: text,
      detail: INTRODUCTION,
      note: this.page.root.host.hasAttribute("quiet") ? renderHint(this.page) : "", // the tools take this spot later
      offer,
    };
  }
}

/** @param {Page} page */
function renderHint(page) {
  const onClick = (/** @type {Event} */ event) => follow(page, "sandbox", event);
  return html`${HINT.text} <a href=${HINT.href} @click=${onClick}>${HINT.link}</a>.`;
}
