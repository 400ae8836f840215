// The sandbox as the page shows it. A run without a story opens in the sandbox, and the user can take any
// story there too. In that case the address says so, so that a reload or a shared link shows the same screen.

import { track } from "../../ui/pending.js";
import { storedText, storeText } from "../../ui/storage.js";
import { Sandbox } from "../sandbox/sandbox.js";
import { renderStory } from "./template.js";

/** @import { App } from "./app.js" */

/** The query parameter that shows a story in the sandbox. */
const OPTION = "sandbox";
/** The storage key that reopens the editor after a reload, so that the user finds their draft again. */
const EDITING = "consensus-playground.editing";

export class PageSandbox extends Sandbox {
  /** @param {App} app */
  constructor(app) {
    super(app, {
      start: (text) => app.openText(text, false),
      isWanted: () => this.isWanted,
      renderStory: () => (app.hasStoryBar ? renderStory(app) : null),
      renderDiagram: (height) => (app.details.areOpen ? app.details.render?.(app, height) : null),
      open: () => this.isWanted || this.setChosen(true),
      exit: () => (this.isChosen && !this.isDefault ? () => this.close() : null),
      tools: async () => (await track(import("./tools/sandbox-tools.js"))).sandboxTools(app),
      loadEditor: async () => (await track(import("../../views/panel/editor/tab.js"))).textTab,
      written: () => app.page.written,
    });

    this.app = app;
    /** True if the user has taken a story or a mode into the sandbox. */
    this.isChosen = app.address.has(OPTION);
    this.isHidden = false;
    if (storedText(EDITING, "sessionStorage")) this.tab = "text";
  }

  /** @param {import("../sandbox/sandbox.js").Choice} choice */
  select(choice) {
    super.select(choice);
    storeText(EDITING, this.tab === "text" ? "yes" : "", "sessionStorage");
  }

  /**
   * True if a mode has its own text for this run. A mode that outlives runs only does while it has a result.
   */
  get hasSpeakingMode() {
    return this.app.page.modes.on.some(({ words, stays, curve }) => words && (!stays || curve));
  }

  /** True if the run opens in the sandbox without being asked. */
  get isDefault() {
    return (this.app.story.steps.length === 0 || this.hasExperiment) && !this.hasSpeakingMode;
  }

  get isWanted() {
    const { player, page } = this.app;
    const isInteractive = player.info !== null && !player.isFixed && !page.modes.cover && !page.modes.picture;
    return isInteractive && (this.isChosen || (this.isDefault && !this.isHidden));
  }

  /** True if a story, a puzzle or a mode has something to say that the sandbox's headline doesn't. */
  get isNarrated() {
    const { story, player } = this.app;
    const isInStory = story.steps.length > 0 && !story.isFree && !this.hasExperiment;
    return isInStory || Boolean(player.frame?.attempt) || this.hasSpeakingMode;
  }

  /** @param {boolean} isChosen */
  setChosen(isChosen) {
    if (isChosen === this.isChosen) return;
    this.isChosen = isChosen;
    this.app.address.setOption(OPTION, isChosen);
    this.app.redraw();
  }

  /**
   * Keeps the sandbox from flashing up between a plain cluster and the mode that is about to open on top of
   * it.
   * @param {() => Promise<unknown>} opening
   */
  async hideWhile(opening) {
    this.isHidden = true;
    try {
      await opening();
    } finally {
      this.isHidden = false;
      this.app.redraw();
    }
  }

  /** Returns to the story or mode, if there is one. */
  close() {
    this.setChosen(false);
  }

  /**
   * Called when another run has opened. The sandbox stays open for a scenario that the user is editing.
   * @param {boolean} addsHistory false if the run comes from the address, or from the browser's Back button
   */
  enter(addsHistory) {
    if (!addsHistory) this.isChosen = this.app.address.has(OPTION);
    else {
      const { story, page } = this.app;
      const isEditingStory =
        this.tab === "text" && this.wasOpen && story.steps.length > 0 && !page.lesson.key;
      this.setChosen(isEditingStory);
    }

    return this.arrive();
  }
}
