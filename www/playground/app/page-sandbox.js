// The sandbox as the page shows it. A run without a story opens in the sandbox, and the user can take any
// story there too. In that case the address says so, so that a reload or a shared link shows the same screen.

import { isManual } from "../../engine/manual-mode.js";
import { menuItem } from "../../ui/menu-item.js";
import { track } from "../../ui/pending.js";
import { Sandbox } from "../sandbox/sandbox.js";
import { mayReplay } from "./authored-story.js";
import { kindOf } from "./run-kind.js";
import { screenOf } from "./screens.js";
import { statusButtons } from "./status.js";
import { ScreenCopy } from "./stored-memory.js";
import { renderStory } from "./template.js";

/** @import { App } from "./app.js" */

/** The query parameter that shows a story in the sandbox. */
const OPTION = "sandbox";

export class PageSandbox extends Sandbox {
  /** The tab's last run in the sandbox, which the header's link leads back to. */
  lastRun = new ScreenCopy("consensus-playground.last-run");
  /** Its last run on the front page, which always opens afresh. */
  lastFirstRun = new ScreenCopy("consensus-playground.last-first-run");

  /** @param {App} app */
  constructor(app) {
    super(app, {
      start: (text) => app.openText(text, false),
      mayReplay: () => mayReplay(app.page),
      isWanted: () => app.screen.picture === "sandbox",
      renderStory: () =>
        app.hasStoryBar ? renderStory(app) : (app.screen.hasSheet && app.page.modes.wants.head?.()) || null,
      exit: () => (this.canClose ? () => this.choose(false) : null),
      tools: async () => (await track(import("./tools/sandbox-tools.js"))).sandboxTools(app),
      faults: () => this.randomFaultItems(),
      statuses: () => statusButtons(app.page),
      compare: () => app.page.modes.open("comparison"),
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

  /** An author writes a story in the sandbox, but their readers need the screen that shows both of its endings. */
  get unsharedOptions() {
    const { info, frame, memory } = this.app.run;
    return memory.ownText && info?.struck && frame?.onStory ? [OPTION] : [];
  }

  get memory() {
    const { isChosen, chosenTab: tab, server, selectedLink, rule, showsProgress, stepper } = this;
    const selection = { server, selectedLink, rule, showsProgress };
    return {
      isInSandbox: isChosen,
      tab,
      selection,
      isStepping: stepper.isStepping,
      stepStart: stepper.memory,
    };
  }

  /** @type {Sandbox["select"]} */
  select(choice) {
    super.select(choice);
    this.app.onScreenChange({ isContinuous: false }); // the choice is part of the memory, and no move may follow it
  }

  async saveForReturn() {
    const { memory } = this.app.run; // the router brings it up to date when the run is left
    return () => this.app.opener.navigate((to) => to.restore(memory));
  }

  /**
   * Makes a run the last one of the sandbox or of the front page. If it takes the place of one that the
   * user had changed, they are told, unless they have only come back to it through the browser's history.
   * @param {ScreenCopy} copy
   * @param {App["run"]} run
   * @param {string} link
   */
  keepAsLast(copy, { memory, isChanged, info }, link) {
    const { opener } = this.app;
    const previous = copy.memory;
    const isRevisit = memory.kept !== undefined && opener.router.entry !== "new";
    const isRewritten = memory.ownText !== undefined && this.tab === "text";

    memory.kept = { id: memory.kept?.id ?? Date.now(), protocol: info?.protocol.name ?? "", isChanged };
    copy.write(link, memory);

    const { kept } = previous;
    if (!kept?.isChanged || kept.id === memory.kept.id || isRevisit || isRewritten || memory.returnTo) return;

    // Going back doesn't count as a replacement, or the same notice would appear again.
    const restore = () => opener.navigate((to) => to.restore(previous, { enter: () => copy.clear() }));
    this.changes.sayReplaced({ protocol: kept.protocol, restore });
  }

  randomFaultItems() {
    const { modes, player } = this.app.page;
    const whyNot = player.info?.byHand ? "Time doesn't pass in this run" : "";
    const [{ name, open, isOpen }] = modes.menuItems("faults");
    return [menuItem(name, () => open(), isOpen ? "" : whyNot)];
  }

  /** Shows what the run's memory asks for, once the run is at its first moment. */
  recall() {
    const { tab, selection, isStepping, stepStart = null } = this.app.run.memory;
    if (!this.isOpen) return;

    if (tab) this.openTab(tab);
    if (selection) this.select(selection);
    if (isStepping) this.stepper.resume(stepStart);
  }

  /** @returns {import("../sandbox/size.js").Size} */
  get size() {
    return this.app.screen.hasSheet ? "sheet" : super.size;
  }

  get caption() {
    return this.app.page.modes.wants.caption ?? super.caption;
  }

  /** True if the user has taken a story or a mode into the sandbox, and can go back to it. */
  get canClose() {
    const { situation } = this.app;
    const unchosen = { ...situation, choices: { ...situation.choices, sandbox: false } };
    return this.isOpen && this.isChosen && screenOf(unchosen).name !== "sandbox";
  }

  /**
   * Loads the sandbox and one of its tabs.
   * @param {string} [tab]
   */
  async loadWith(tab = this.tab) {
    await this.load();
    await this.screen?.loadTab(tab, this.host.loadEditor);
  }

  /**
   * Loads the sandbox if an arriving run will be shown in it.
   * @param {import("../../views/player/open-run.js").OpenRun} run
   * @param {import("./router.js").Entry} entry
   */
  async loadFor(run, entry) {
    const { situation, address } = this.app;
    const { memory, frame, hideAnswer } = run;
    if (!frame || hideAnswer) return; // the quiz has a screen of its own

    const { picture } = screenOf({
      ...situation,
      run: { ...situation.run, kind: kindOf(run) },
      mode: { ...situation.mode, screens: memory.isOnRulesPage ? ["rules"] : [] },
      choices: {
        ...situation.choices,
        sandbox: entry === "new" ? memory.isInSandbox === true : address.has(OPTION),
      },
    });
    if (picture === "sandbox") await this.loadWith(memory.tab ?? (isManual(frame) ? "hand" : "logs"));
  }

  /**
   * Enters or leaves the sandbox at the user's request, which the browser's Back button undoes.
   * @param {boolean} isChosen
   * @param {string} [tab] the tab that is about to be opened
   */
  choose(isChosen, tab) {
    return this.app.opener.navigate(async (to) => {
      if (isChosen) await this.loadWith(tab);
      await to.keepRun(() => this.setChosen(isChosen));
    });
  }

  /** @type {Sandbox["reveal"]} */
  async reveal(tab, choice) {
    if (this.app.screen.name === "sandbox" || (await this.choose(true, tab))) await super.reveal(tab, choice);
  }

  /** @param {boolean} isChosen */
  setChosen(isChosen) {
    const { address } = this.app;
    this.isChosen = isChosen;
    if (address.has(OPTION) !== isChosen) address.setOption(OPTION, isChosen);
    this.app.redraw();
  }

  /** Shows a run that is arriving in the sandbox, even if it has a story. */
  takeRun() {
    if (this.app.screen.name !== "sandbox") this.setChosen(true);
  }

  /** Returns to the story or mode, if there is one. */
  close() {
    this.setChosen(false);
  }

  /**
   * Decides whether an arriving story is shown in the sandbox. It stays there while the user is editing its scenario.
   * @param {import("./router.js").Entry} entry
   */
  enter(entry) {
    const { address, story, run } = this.app;
    const hasOwnPage = run.source.lesson || run.memory.isOnRulesPage || run.isFixed;
    const isEditingStory = this.tab === "text" && this.wasOpen && story.steps.length > 0 && !hasOwnPage;

    const isChosen = entry === "new" ? (run.memory.isInSandbox ?? isEditingStory) : address.has(OPTION);
    this.setChosen(isChosen && run.frame !== null);

    // Without a run, no frame will tell the sandbox that it has closed.
    if (!run.frame) this.followPace();
  }
}
