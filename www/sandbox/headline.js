// <playground-headline> shows the most important fact about the current moment, and announces it to screen
// readers. Except in a narrow column, its height is fixed, so that nothing below it moves when the text changes.
// If it is given a caption, such as that of a paused experiment, it shows that instead.

import { withChips } from "../player/chips.js";
import { commandStates, statesInParts } from "../player/commands.js";
import { css, define, html } from "../ui/element.js";
import { base } from "../ui/styles.js";
import { FeedElement } from "./feed-element.js";
import { plainText, sentence, sentenceStyles } from "./sentence.js";

/** Splits a caption into its first sentence and the rest. */
const FIRST_SENTENCE = /^(.+?[.?!])\s+(.+)$/s;

export class PlaygroundHeadline extends FeedElement {
  static properties = { caption: { attribute: false } };

  static styles = [
    base,
    sentenceStyles,
    css`
      :host {
        position: relative;
        container-type: inline-size;
        font-size: var(--s2);
      }
      .text {
        --lines: var(--headline-lines, 2);
        --height: calc(var(--s3) * 1.5 + var(--lines) * 1.4em + 2px);
        height: var(--height);
        overflow: hidden auto;
        scrollbar-width: thin;
      }
      .text.caption {
        height: auto;
        min-height: var(--height);
      }
      .caption p {
        color: var(--ink);
      }
      h2 {
        font-size: var(--s3);
        line-height: 1.3;
        padding-bottom: 0.2em;
        letter-spacing: -0.02em;
      }
      h2.violation {
        color: var(--red);
      }
      p {
        line-height: 1.4;
        color: var(--dim);
      }
      @container (width < 500px) {
        .text {
          --lines: var(--headline-lines, 3);
        }
      }
      /* A phone has no room to reserve for the longest text, and shows no scroll bar to say that there is more. */
      @container (width < 410px) {
        .text {
          height: auto;
          min-height: var(--height);
        }
        h2 {
          font-size: calc(var(--s3) * 0.9);
        }
      }
    `,
  ];

  /** The text for screen readers, and the title and key event that it was last updated for. */
  announcement = { text: "", about: "" };

  constructor() {
    super();
    this.caption = "";
  }

  /** Details such as a growing count of copies change too often to be read out, so they're ignored. */
  willUpdate() {
    if (!this.feed) return;
    const { headline, events } = this.feed;
    const about = `${events[0]?.id} ${headline.title}`;
    if (about !== this.announcement.about)
      this.announcement = { text: `${headline.title} ${headline.hint || plainText(headline.body)}`, about };
  }

  render() {
    return html`${this.caption ? this.renderCaption() : this.renderHeadline()}
      <div class="sr" role="status">${this.caption || this.announcement.text}</div>`;
  }

  renderHeadline() {
    const { kind = "", title = "", titleParts = [], body = [], hint = "" } = this.feed?.headline ?? {};
    return html`<div class="text">
        <h2 class=${kind} part="title" ?hidden=${!title}>${sentence(titleParts)}</h2>
        <p part="body">${hint || sentence(body)}</p>
      </div>`;
  }

  renderCaption() {
    const [, title = this.caption, body = ""] = FIRST_SENTENCE.exec(this.caption) ?? [];
    const inLogs = commandStates(this.player?.frame);
    const inFeed = statesInParts(this.feed?.events.flatMap((event) => event.sentence) ?? []);
    const stateOf = (/** @type {string} */ command) => inLogs(command) ?? inFeed(command);
    return html`<div class="text caption">
        <h2 part="title">${withChips(title, stateOf)}</h2>
        <p part="body">${withChips(body, stateOf)}</p>
      </div>`;
  }
}

define("playground-headline", PlaygroundHeadline);
