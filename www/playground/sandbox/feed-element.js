// The base class of the elements that show a run's feed or headline.

import { hasStory } from "../../content/has-story.js";
import { BaseElement, html, nothing } from "../../ui/element.js";
import { FeedSource } from "../../views/player/feed-source.js";

/** @import { Feed } from "../../engine/types" */
/** @import { Player } from "../../views/player/player.js" */

/** Loads the feed when `renderKey` changes, and only renders again if the feed is different. */
export class FeedElement extends BaseElement {
  /** @type {import("lit").PropertyDeclarations} */
  static properties = {
    player: { attribute: false },
    renderKey: { attribute: false },
    offersStories: { attribute: false },
    feed: { state: true },
  };

  constructor() {
    super();
    /** @type {Player | null} */
    this.player = null;
    /**
     * Any value that changes whenever the run or the moment does.
     * @type {unknown}
     */
    this.renderKey = null;
    /** @type {Feed | null} */
    this.feed = null;
    /** True if the host can show a rule's story. */
    this.offersStories = false;
  }

  /** @param {string[]} rules the link leads to the first of these that has a story */
  renderStoryLink(rules) {
    const rule = rules.find((key) => hasStory(this.player?.info?.protocol.key ?? "", key));
    if (!rule || !this.offersStories) return nothing;

    const showStory = () => this.bubble("breaks", { keys: [rule] });
    return html`<button class="plain link" @click=${showStory}>See a run that needs it</button>`;
  }

  /** @param {import("lit").PropertyValues} changed */
  shouldUpdate(changed) {
    if (changed.has("player") || changed.has("renderKey")) this.load();
    return !this.hasUpdated || changed.size !== 1 || !changed.has("renderKey");
  }

  async load() {
    const { player } = this;
    if (!player) return;

    const source = FeedSource.of(player);
    const { frame } = player;
    try {
      await source.refresh();
    } catch {
      // The player uses the same engine and reports its failures. The next moment tries again.
      return;
    }

    if (player !== this.player) return;
    this.feed = source.feed;
    // The player may have moved on while the request was in flight.
    if (player.frame !== frame && source.isStale) await this.load();
  }
}
