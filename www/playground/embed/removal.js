// Lets a figure that is removed from the page come back with its run, as it does in a tab component. Most removed
// figures never come back, so nothing outside the element may refer to one.

import { GONE } from "./opener.js";
import { preparePrint, stopPrinting } from "./printing.js";

/** @import { Figure } from "./figure.js" */

export class FigureRemoval {
  /** @type {{ wasAutoplaying: boolean } | null} null unless a removed figure's run is being kept */
  #kept = null;
  /** @type {Set<string>} the attributes that have changed since the figure was removed */
  missed = new Set();

  /** @param {Figure} figure */
  constructor(figure) {
    this.figure = figure;
  }

  /** Stops the figure and releases its engine. The run is restored in another if the figure comes back. */
  onRemoved() {
    const { figure } = this;
    const { run, connection, opener } = figure;
    if (this.#kept) return;

    const wasAutoplaying =
      figure.canPause && figure.host.hasAttribute("autoplay") && !figure.live.results.latest;
    stopPrinting(figure);
    figure.stopTime();
    run.suspend(GONE);
    figure.host.failureNotice.hide();
    connection.close(GONE);

    if (opener.isSettled) {
      this.#kept = { wasAutoplaying };
    } else {
      figure.player.show();
      opener.close();
    }
  }

  onAttached() {
    const { figure } = this;
    if (this.#kept) this.#resume(this.#kept.wasAutoplaying);
    this.#kept = null;

    for (const name of this.missed) figure.follow(name);
    this.missed.clear();
  }

  /** @param {boolean} wasAutoplaying */
  #resume(wasAutoplaying) {
    const { figure } = this;
    const { outcome } = figure.player.frame ?? {};
    figure.run.resume();

    figure.redrawAfter(async (cursor) => {
      await (outcome ? cursor.go(["narrate"]) : cursor.go());
      if (wasAutoplaying) figure.followAutoplay();
    });
    figure.opener.onContent();
    preparePrint(figure).catch(() => {}); // if this fails, the figure is printed as it appears on screen
  }
}
