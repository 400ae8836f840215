// Names the branches of the current run, and opens two of them side by side. None of this appears until the
// run has at least two branches.

/** @import { BranchView, NamedBranch } from "../../../engine/types" */
/** @import { Page } from "../../modes/types" */

/**
 * A shared empty array, so that identity checks see no change.
 * @type {NamedBranch[]}
 */
const NONE = [];

export class Branches {
  /** @param {Pick<Page, "engine" | "player" | "modes" | "redraw" | "reportErrors">} page */
  constructor(page) {
    this.page = page;
    /** @type {NamedBranch[]} */
    this.named = [];
    /** Identifies the set of branches that the cached names belong to. */
    this.key = "";
  }

  /**
   * Returns the selectable branches, each named after the actions unique to it.
   * @param {BranchView[]} branches as listed by the engine
   */
  follow(branches) {
    const { engine, player } = this.page;
    if (branches.length < 2 || engine.hideAnswer) return NONE;

    const key = JSON.stringify([player.info?.title, branches.map(({ text }) => text)]);
    if (key !== this.key) this.page.reportErrors(this.name(key));
    return this.named;
  }

  /** @param {string} key */
  async name(key) {
    this.key = key;
    const named = await this.page.engine.do("ways");
    if (this.key !== key) return; // the branches changed while we were waiting
    this.named = named;
    this.page.redraw();
  }

  async compare() {
    await this.name(this.key);
    await this.page.modes.open("comparison", this.named);
  }
}
