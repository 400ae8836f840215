// Tracks which entries and variables the caption, the step card and the headline name, so that the log grid can keep
// them in view.

import { FeedSource } from "../player/feed-source.js";
import { mentionsInCard, mentionsInHeadline, mentionsInLooks, mentionsInText, merged } from "./mentions.js";
import { variablesAround } from "./survey.js";

/** @import { Frame } from "../../engine/types" */
/** @import { Player } from "../player/player.js" */
/** @import { LogGrid } from "./grid.js" */
/** @import { Mentions } from "./mentions.js" */

export class TextOnScreen {
  /** What the caption and the card name. */
  named = merged();

  /** @param {LogGrid} host */
  constructor(host) {
    this.host = host;
  }

  /** Reads the caption and the card. Call it when either changes. */
  read() {
    const { caption, card, frame } = this.host;
    this.named = merged(mentionsInText(caption, frame), ...(card ? [mentionsInCard(card)] : []));
  }

  /** True if the caption or the card names a command or an index. */
  get namesEntry() {
    return this.named.commands.length + this.named.indexes.length > 0;
  }

  /** The variables that the text on screen names, or that the story is playing to or from. */
  get variables() {
    const { survey, frame } = this.host;
    const { variables } = this.named;
    return survey && frame?.onStory ? [...variables, ...variablesAround(survey, frame)] : variables;
  }

  /**
   * Returns everything that the text on screen names.
   * @param {Frame} frame
   * @returns {Mentions}
   */
  mentionsAt(frame) {
    const { player, caption, survey } = this.host;
    const headline = !player || player.isFixed || caption || survey ? null : this.headlineOf(player);
    const named = { ...this.named, variables: this.variables };
    return merged(named, mentionsInLooks(frame), ...(headline ? [mentionsInHeadline(headline)] : []));
  }

  /**
   * Returns the headline on screen. If it is out of date, the grid is drawn again once the new one has arrived.
   * @param {Player} player
   */
  headlineOf(player) {
    const source = FeedSource.of(player);
    // The player uses the same engine and reports its failures.
    source.refresh()?.then(
      () => this.host.requestUpdate(),
      () => {},
    );
    return source.feed?.headline;
  }
}
