// The sandbox as the page shows it. A run without a story opens in the sandbox, and the user can take any
// story there too. In that case the address says so, so that a reload or a shared link shows the same screen.

import { track } from "../../ui/pending.js";
import { storedText, storeText } from "../../ui/storage.js";
import { Sandbox } from "../sandbox/sandbox.js";
import { screenOf } from "./screens.js";
import { renderStory } from "./template.js";

/** @import { App } from "./app.js" */

/** The query parameter that shows a story in the sandbox. */
const OPTION = "sandbox";
/** The storage key of the link to this tab's last run in the sandbox. */
const LAST_RUN = "consensus-playground.last-run";

export class PageSandbox extends Sandbox {
  /** @param {App} app */
  constructor(app) {
    super(app, {
      start: (text) => app.openText(text, false),
      isWanted: () => app.screen.picture === "sandbox",
      renderStory: () =>
        app.hasStoryBar ? renderStory(app) : (app.screen.hasSheet && app.page.modes.wants.head?.()) || null,
      open: () => app.screen.name === "sandbox" || this.choose(true),
      exit: () => (this.canClose ? () => this.choose(false) : null),
      tools: async () => (await track(import("./tools/sandbox-tools.js"))).sandboxTools(app),
      loadEditor: async () => (await track(import("../../views/panel/editor/tab.js"))).textTab,
      scenarioText: () => app.page.scenarioText,
    });

    this.app = app;
    /** True if the user has taken a story or a mode into the sandbox. */
    this.isChosen = app.address.has(OPTION);
  }

  /** True if the run belongs to the sandbox, and not to a story or a mode. */
  get isFreePlay() {
    return this.app.screen.name === "sandbox" && !this.canClose;
  }

  get lastRun() {
    return storedText(LAST_RUN, "sessionStorage");
  }

  set lastRun(link) {
    storeText(LAST_RUN, link, "sessionStorage");
  }

  /** @returns {import("../sandbox/size.js").Size} */
  get size() {
    return this.app.screen.hasSheet ? "sheet" : super.size;
  }

  get caption() {
    return this.app.page.modes.wants.caption ?? super.caption;
  }

  /** @param {import("../sandbox/sandbox.js").Choice} choice */
  select(choice) {
    super.select(choice);
    this.app.address.note({ tab: this.tab });
  }

  /** True if the user has taken a story or a mode into the sandbox, and can go back to it. */
  get canClose() {
    const { situation } = this.app;
    const unchosen = { ...situation, choices: { ...situation.choices, sandbox: false } };
    return this.isOpen && this.isChosen && screenOf(unchosen).name !== "sandbox";
  }

  /**
   * Enters or leaves the sandbox at the user's request, which the browser's Back button undoes.
   * @param {boolean} isChosen
   */
  choose(isChosen) {
    const { address, page } = this.app;
    const { notes } = address;
    address.step(page.lesson.shortLink);
    address.note(notes);
    this.setChosen(isChosen);
  }

  /** @param {boolean} isChosen */
  setChosen(isChosen) {
    if (isChosen === this.isChosen) return;
    this.isChosen = isChosen;
    this.app.address.setOption(OPTION, isChosen);
    this.app.redraw();
  }

  /** Returns to the story or mode, if there is one. */
  close() {
    this.setChosen(false);
  }

  /**
   * Called when another run has opened. The sandbox stays open for a scenario that the user is editing.
   * @param {boolean} addsHistory false if the run comes from the address, or from the browser's Back button
   */
  async enter(addsHistory) {
    const { tab } = this.app.address.notes;
    if (!addsHistory) this.isChosen = this.app.address.has(OPTION);
    else {
      const { story, page } = this.app;
      const hasOwnPage = page.lesson.key !== "" || page.modes.screens.includes("rules");
      const isEditingStory = this.tab === "text" && this.wasOpen && story.steps.length > 0 && !hasOwnPage;
      this.setChosen(isEditingStory);
    }

    await this.onRunOpened();
    if (tab && this.isOpen) this.openTab(tab);
  }
}
