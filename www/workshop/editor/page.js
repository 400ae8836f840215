// <write-page> is the Write your own page: the editor on the left, and on the right the sandbox that runs its
// program, with the task in its first tab. The state is in workbench.js. This element connects it to the editor, the
// cluster and the address bar.

import "../../ui/menu.js";
import { render } from "lit";
import { Superseded } from "../../engine/errors.js";
import { Address } from "../../playground/app/address.js";
import { setupStyles } from "../../playground/sandbox/setup.js";
import { pageAddress } from "../../playground/share/site-address.js";
import { isSwitchedOff } from "../../ui/character-keys.js";
import { copyText } from "../../ui/copy.js";
import { BaseElement, define, html, nothing } from "../../ui/element.js";
import { errorMessage, watchLoadFailures } from "../../ui/failure.js";
import { capitalise, groupDigits } from "../../ui/format.js";
import { iconStyles } from "../../ui/icons.js";
import { base, controls } from "../../ui/styles.js";
import { chipStyles } from "../../views/player/chips.js";
import { answerKey, isHandledByTarget, moveOf } from "../../views/player/keys.js";
import { VIOLATION } from "../../views/player/story/content.js";
import { isProgramLink } from "../program/address.js";
import { attack } from "../program/attack.js";
import { checkSyntax } from "../program/compile.js";
import { encodeProgramLink } from "../program/link.js";
import { renderActions } from "./actions.js";
import { ProgramCluster } from "./cluster.js";
import { ProgramConsole } from "./console.js";
import { isUnsaved, newDraft, readDraft } from "./drafts.js";
import { sideBySide } from "./editor-sandbox.js";
import { readProgram, watchDrops } from "./files.js";
import { isFindKey } from "./find.js";
import { memoryOf } from "./memory.js";
import { renderClusterStatus, renderCodePane } from "./panes.js";
import { defaultOpening, openingAt } from "./routes.js";
import { pageStyles } from "./styles.js";
import { renderTask } from "./task.js";
import { taskStyles } from "./task-styles.js";
import { Workbench } from "./workbench.js";

/** @import { MenuView } from "../../ui/menu.js" */
/** @import { StoryBar } from "../../views/player/story/story-bar.js" */
/** @import { Draft } from "./drafts.js" */
/** @import { ProgramEditor } from "./editor.js" */
/** @import { View } from "./memory.js" */
/** @import { Item } from "./menus.js" */
/** @import { RunPosition } from "./review.js" */
/** @import { Opening } from "./routes.js" */

/**
 * What can be open below the code.
 * @typedef {"console" | "reference"} Drawer
 */

/** How long the Copy link button says that it has copied, in milliseconds. */
const COPIED_MS = 2_000;
/** Every press starts with one of these. A screen reader may only send the click. */
const INPUT_EVENTS = ["pointerdown", "keydown", "click"];

/** <cluster-control> puts the sandbox's choice of cluster size in the site's header, which is outside this page. */
class ClusterControl extends BaseElement {
  static styles = [base, controls, iconStyles, setupStyles];

  /** @type {import("../../playground/sandbox/sandbox.js").Sandbox | null} */
  sandbox = null;

  render() {
    return this.sandbox?.renderSetup();
  }
}

define("cluster-control", ClusterControl);

export class WritePage extends BaseElement {
  static properties = {
    pane: { state: true },
    drawer: { state: true },
    isCopied: { state: true },
    notice: { state: true },
    menu: { state: true },
  };

  static styles = [base, controls, iconStyles, chipStyles, pageStyles, taskStyles];

  cluster = new ProgramCluster();
  console = new ProgramConsole(this.cluster);
  control = Object.assign(new ClusterControl(), { sandbox: this.cluster.sandbox });
  workbench = new Workbench({
    runner: this.cluster,
    attack,
    checkSyntax,
    onchange: () => this.onChange(),
    onerror: (what, error) => this.fail(what, error),
  });
  address = new Address(
    () => this.describe(),
    () => this.openAddress(),
  );
  /** @type {string | null} the short address that was opened, such as `example/raft`, if there was one */
  route = null;
  /** @type {Draft | null} the draft as it was opened */
  opened = null;
  /** False until the user does something that the address they opened doesn't describe. */
  isTouched = false;
  /** True if the user's latest input was an edit. */
  isTyping = false;
  /** @type {View | null} the view to return to once the run has opened */
  wantedView = null;
  /** The task's heading at the last update, so that a new one can be scrolled into view. */
  heading = "";

  constructor() {
    super();
    /**
     * The pane that shows where the two take turns.
     * @type {"code" | "cluster"}
     */
    this.pane = "code";
    /** @type {Drawer | null} */
    this.drawer = null;
    this.isCopied = false;
    /** @type {unknown} */
    this.notice = "";
    /** @type {MenuView | null} */
    this.menu = null;

    this.cluster.addEventListener("change", () => this.requestUpdate());
    this.cluster.addEventListener("screen-change", (event) =>
      this.remember(/** @type {CustomEvent} */ (event).detail.isContinuous),
    );
    this.cluster.addEventListener("restart", () => this.workbench.forgetFailure());
    this.cluster.addEventListener("render", () => this.control.requestUpdate());
    // The task is slotted into the cluster, but pressing it doesn't change the run.
    for (const type of INPUT_EVENTS) {
      this.cluster.addEventListener(type, ({ target }) => target === this.cluster && this.touch(), true);
      addEventListener(type, () => (this.isTyping = false), true);
    }
    this.control.addEventListener("click", () => this.showCluster());
    this.console.addEventListener("visit", () => this.touch());
    this.console.addEventListener("close", () => this.closeConsole());

    sideBySide.addEventListener("change", () => this.onResize());
    addEventListener("keydown", (event) => this.onKey(event));
    addEventListener("beforeunload", (event) => isUnsaved() && event.preventDefault());
    addEventListener("pageshow", ({ persisted }) => persisted && this.onReturn());
    watchDrops((file) => this.openFile(file));
    watchLoadFailures((error) => this.fail("", error));
  }

  get editor() {
    return /** @type {ProgramEditor} */ (this.renderRoot.querySelector("program-editor"));
  }

  /** True if the cluster is on screen, and so has the task in its first tab. */
  get showsCluster() {
    return sideBySide.matches || this.pane === "cluster";
  }

  showCluster() {
    this.pane = "cluster";
    this.touch();
  }

  /** @param {Drawer} drawer */
  toggle(drawer) {
    this.drawer = this.drawer === drawer ? null : drawer;
  }

  /** Closes the console from inside it, and moves the focus to the button that opens it. */
  closeConsole() {
    /** @type {HTMLElement | null} */
    const button = this.renderRoot.querySelector('.file [aria-expanded="true"]');
    button?.focus();
    this.drawer = null;
  }

  onResize() {
    this.cluster.redraw();
    this.requestUpdate();
  }

  firstUpdated() {
    document.querySelector("header.site .space")?.after(this.control);
    this.openAddress();
  }

  /** Opens what the history entry holds. If that fails, the user's own program stays or is opened instead. */
  openAddress() {
    const { address, workbench } = this;
    const { fragment, memory } = address;
    address.release();
    try {
      this.open(openingAt(fragment, memory), "current", isProgramLink(fragment) ? null : fragment);
    } catch (error) {
      if (!workbench.draft) this.open(defaultOpening(), "none", null);
      Object.assign(this, { opened: workbench.draft, isTouched: false });
      address.failIfStillOpening();
      this.fail("This link can't be opened", error);
    }
  }

  /** Catches up with any edits that were made while the page was in the back/forward cache. */
  onReturn() {
    const { id = "", savedAt = 0 } = this.workbench.draft ?? {};
    if ((readDraft(id)?.savedAt ?? 0) > savedAt) this.openAddress();
  }

  /** @param {string} route */
  navigate(route) {
    this.open(openingAt(route), "new", route);
  }

  /**
   * Opens a program that has no short address.
   * @param {Opening} opening
   */
  switchTo(opening) {
    this.open(opening, "new", null);
  }

  /**
   * @param {Opening} opening
   * @param {import("../../playground/app/router.js").Entry} entry
   * @param {string | null} route
   */
  open({ draft, start, claim, result, view }, entry, route) {
    const { address, workbench } = this;
    address.enter(entry);

    Object.assign(this, { route, opened: draft, isTouched: view !== undefined, wantedView: view ?? null });
    this.notice = "";
    this.pane = view?.pane ?? (start && "text" in start ? "cluster" : "code"); // a lesson is about the picture

    this.editor.open(draft.source);
    this.showTask();
    workbench.open(draft, start, claim, result).then(() => view === this.wantedView && this.restoreView());
    address.arrive();
  }

  /** @returns {View} */
  get view() {
    const { pane, cluster, workbench } = this;
    const visited = workbench.running && { ...cluster.player.visited };
    return this.wantedView ?? { pane, tab: cluster.sandbox.tab, visited };
  }

  restoreView() {
    const { cluster, workbench, view } = this;
    const { tab, visited } = view;
    this.wantedView = null;
    if (!workbench.running) return;

    cluster.sandbox.openTab(tab);
    if (visited) cluster.reportErrors(cluster.player.move(({ run }) => run.setVisited(visited)));
  }

  /** @param {File} file */
  async openFile(file) {
    try {
      const source = await readProgram(file);
      const stage = this.workbench.draft?.stage ?? "retries";
      this.switchTo({ draft: newDraft({ name: file.name, source, stage }) });
    } catch (error) {
      this.fail(`${file.name} can't be opened`, error);
    }
  }

  touch() {
    if (this.isTouched) return;
    this.isTouched = true;
    this.address.onAct();
    this.remember();
  }

  /** @param {string} source the editor's new text */
  onEdit(source) {
    const { workbench, address } = this;
    const id = workbench.draft?.id;
    this.isTyping = true;
    workbench.edit(source);

    // The entry must name a new draft at once. It can't wait for a link, because the program may keep the engine busy.
    if (workbench.draft?.id !== id)
      address.memory = { workshop: memoryOf(this, address.memory.workshop?.run ?? "") };
    if (workbench.saving === "failed") address.onChange(); // the entry has the only copy
  }

  onChange() {
    const { draft, attacking } = this.workbench;
    this.requestUpdate();
    if (draft !== this.opened) this.touch();
    this.remember(Boolean(attacking?.progress));
  }

  /**
   * Updates the history entry. Typing isn't urgent, because each edit is in the stored draft already.
   * @param {boolean} [isContinuous]
   */
  remember(isContinuous = false) {
    this.address.onChange(isContinuous || this.isTyping);
  }

  /**
   * Describes the screen for its history entry. A short address stays for as long as it says what is on screen.
   * @returns {Promise<import("../../playground/app/address.js").Description>}
   */
  async describe() {
    const { workbench, cluster, route } = this;
    const isNamed = route !== null && !workbench.saving;
    if (isNamed && !this.isTouched) return { link: route, memory: {} };

    // A run that is too long for a link mustn't cost the user their program. One that was replaced is described again.
    const run = await this.runLink().catch((error) => (error instanceof Superseded ? null : ""));
    if (run === null) return { link: null, memory: this.address.memory };

    const isOnStory = !workbench.running || (cluster.hasStoryBar && cluster.story.onStory);
    const isOnLesson = isNamed && route.startsWith("lesson/") && isOnStory;
    const memory = { workshop: memoryOf(this, run) };
    try {
      return { link: isOnLesson ? route : this.linkTo(run), memory };
    } catch {
      return { link: "", memory }; // the program is too long, and no link is better than one to an older version
    }
  }

  /** Returns the link of the moment on screen, or of the one that is waiting for the program to load. */
  async runLink() {
    const { running, start } = this.workbench;
    if (running) return this.cluster.run.do("toLink", true);
    return start && "link" in start ? start.link : "";
  }

  /**
   * Returns the fragment of a link to the program and one of its runs.
   * @param {string} run
   */
  linkTo(run) {
    const { program, passed, claim } = this.workbench;
    return program ? encodeProgramLink({ ...program, run, passed: passed ?? claim }) : "";
  }

  /** Returns the fragment of a link to the program and the moment on screen. */
  async link() {
    await this.workbench.queue;
    return this.linkTo(await this.runLink());
  }

  async copyLink() {
    try {
      const fragment = await this.link();
      if (!(await copyText(pageAddress(fragment)))) {
        this.route = null;
        this.touch();
        await this.address.save();
        throw new Error("the browser didn't allow it. Copy the link from the address bar instead.");
      }

      this.isCopied = true;
      setTimeout(() => (this.isCopied = false), COPIED_MS);
    } catch (error) {
      this.fail("The link wasn't copied", error);
    }
  }

  /** Returns the fingerprint of the run on screen, which is the same in every browser. */
  async fingerprint() {
    await this.workbench.queue;
    return this.cluster.run.do("fingerprint");
  }

  async attack() {
    const { workbench } = this;
    if (!workbench.draft?.isTrusted) return;

    this.showTask();
    await workbench.attack();

    const [mistake] = workbench.mistakes;
    if (mistake) await this.goTo(mistake);
  }

  showTask() {
    this.cluster.sandbox.openTab("task");
  }

  /**
   * Shows the chain of causes of a failure.
   * @param {RunPosition} end where it happens
   */
  async explain(end) {
    await this.visit(end);
    this.showCluster();
    await this.cluster.askWhy(VIOLATION);
    await this.cluster.reportErrors(this.cluster.sandbox.reveal());
  }

  /** @param {import("../program/types").Mistake} mistake */
  async goTo(mistake) {
    this.pane = "code";
    await this.updateComplete;
    this.editor.goTo(mistake);
  }

  /**
   * Goes to a moment of the failing run, reopening that run if the user has changed it.
   * @param {RunPosition} moment
   */
  async visit(moment) {
    if (this.cluster.isChanged) await this.workbench.showFailure();
    await this.cluster.visit(moment);
  }

  /**
   * @param {string} what
   * @param {unknown} error
   */
  fail(what, error) {
    this.notice = errorMessage(error, what);
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const path = event.composedPath();
    if (event.key === "Escape") this.notice = "";

    // The editor keeps its own keys, and text that scrolls needs the space bar and the arrows.
    const isElsewhere = path.some(
      (one) => one instanceof Element && one.matches("header, dialog, .reference, .aside"),
    );
    if (isElsewhere || event.defaultPrevented || isHandledByTarget(event.key, path[0])) return;
    if (isSwitchedOff(event)) return;

    if (isFindKey(event) && path.includes(this.editor)) {
      event.preventDefault();
      this.editor.find();
      return;
    }

    if (!this.onLessonKey(event) && !this.cluster.sandbox.onKey(event)) return;
    event.preventDefault();
    this.touch();
  }

  /**
   * @param {KeyboardEvent} event
   * @returns {boolean} true if a lesson is open and the key was one of its shortcuts
   */
  onLessonKey(event) {
    const bar = /** @type {StoryBar | null} */ (this.renderRoot.querySelector("lesson-bar"));
    if (!bar) return false;

    const answer = answerKey(event, bar.content?.answers.length ?? 0);
    const move = moveOf(event);
    if (answer >= 0) bar.answer(answer);
    else if (move === "go") bar.press();
    else if (move === "back") bar.emit("back");
    else return false;
    return true;
  }

  /**
   * Opens a menu below the button that was pressed.
   * @param {string} title
   * @param {Item[]} items
   * @param {Event} press
   */
  openMenu(title, items, press) {
    const back = /** @type {HTMLElement} */ (press.currentTarget);
    this.menu = { title, items, back, anchor: back.getBoundingClientRect() };
  }

  /** @param {Item | null} item null if the menu was dismissed */
  onChoice(item) {
    if (item?.more && this.menu) {
      this.menu = { ...this.menu, items: item.more };
      return;
    }

    /** @type {HTMLElement | undefined} */ (this.menu?.back)?.focus();
    this.menu = null;
    item?.open?.();
  }

  render() {
    const { pane, menu, notice } = this;
    const { draft } = this.workbench;
    const tab = (/** @type {WritePage["pane"]} */ key) =>
      html`<button aria-pressed=${pane === key} @click=${() => (this.pane = key)}>${capitalise(key)}</button>`;

    return html`
      <div class="page" data-pane=${pane}>
        ${notice ? this.renderNotice() : nothing}
        <div class="panes switch" role="group" aria-label="Show">${tab("code")}${tab("cluster")}</div>
        ${this.showsCluster ? nothing : this.renderAside()}
        ${renderCodePane(this)}
        ${draft ? renderActions(this, draft) : nothing}
        <section class="run" aria-label="Cluster">${this.cluster}</section>
      </div>
      <p class="sr" role="status">${this.announcement}</p>
      ${menu ? this.renderMenu(menu) : nothing}`;
  }

  /** Renders the task next to the code, for when the cluster and its Task tab are out of sight. */
  renderAside() {
    return html`<section class="aside" aria-label="Task" tabindex="0">${renderTask(this)}</section>`;
  }

  /** @param {MenuView} menu */
  renderMenu(menu) {
    const onChoose = (/** @type {CustomEvent<Item>} */ { detail }) => this.onChoice(detail);
    return html`
      <playground-menu .view=${menu} @dismiss=${() => this.onChoice(null)} @choose=${onChoose}></playground-menu>`;
  }

  renderNotice() {
    return html`
      <div class="notice" role="alert">
        <p>${this.notice}</p>
        <button aria-label="Close this message" @click=${() => (this.notice = "")}>✕</button>
      </div>`;
  }

  /**
   * The cluster is created before the page renders, so its slotted content is rendered separately.
   * @param {import("lit").PropertyValues} changed
   */
  updated(changed) {
    const slotted = html`${renderClusterStatus(this)}${this.showsCluster ? renderTask(this) : nothing}`;
    this.texts.during(() => render(slotted, this.cluster));

    const task = this.renderRoot.querySelector(".task");
    const heading = task?.querySelector("h1")?.textContent ?? "";
    if (heading !== this.heading) task?.firstElementChild?.scrollIntoView({ block: "nearest" });
    this.heading = heading;
    if (changed.has("pane")) this.remember();
  }

  /** What screen readers are told about the attack and the link. */
  get announcement() {
    const { attacking, passed, failure } = this.workbench;
    if (this.isCopied) return "The link was copied.";

    if (attacking?.clean) {
      return `No failure in ${groupDigits(attacking.clean)} schedules so far. The attack continues.`;
    }
    if (attacking) return "The attack is running.";
    if (passed) return `No failure in ${groupDigits(passed.schedules)} schedules.`;
    if (!failure) return "";
    return failure.violation ? `Broken: ${failure.violation.text}.` : "This run no longer fails.";
  }
}

define("write-page", WritePage);
