// The sandbox's tab bar and body. Task, Logs, Events, Diagram and Step show slotted elements. Every other tab is a
// template function, loaded on demand. The less common tabs are in a menu, whose button takes the open one's name.

import { addStyles, BaseElement, define, html, nothing } from "../../ui/element.js";
import { FocusKeeper } from "../../ui/keep-focus.js";
import { templateWithNames } from "../../ui/names.js";
import { track } from "../../ui/pending.js";
import { base, controls } from "../../ui/styles.js";
import { panelStyles } from "./panel-styles.js";
import { renderSwitchMarks } from "./switch-marks.js";

/** @import { ClientFrame, Declined, Frame, Info, LinkView, OptionView, RuleView } from "../../engine/types" */

/**
 * @typedef {object} PanelView
 * @property {import("../player/player.js").Player} player
 * @property {Frame} frame
 * @property {Info} info
 * @property {RuleView[]} rules
 * @property {OptionView[]} options the protocol's options
 * @property {OptionView[]} openedOptions the options as they were when the run was opened
 * @property {Declined[]} declines the properties that the protocol doesn't guarantee
 * @property {import("../../engine/types").Inside | null} inside the state of the server that was selected when
 *   it was requested
 * @property {LinkView[]} links
 * @property {string} selectedLink the selected link, such as "n1-n2", or empty for all links
 * @property {string} rule the rule whose line the sheet marks, or an empty string
 * @property {ClientFrame[]} clients the clients, with their full request history
 * @property {string} server the selected server or client
 * @property {() => Promise<Tab>} [loadEditor] only the page has an editor, so figures don't bundle it
 * @property {boolean} hasTools false in an embedded figure, which can't search for counterexamples
 * @property {boolean} hasTask true if the host has a tab of its own
 * @property {boolean} hasRules false for a user's program
 * @property {{ client: string } | null} focusRequest the client whose command field should get the focus
 * @property {string} text the whole run as scenario text
 * @property {import("./editor/editor.js").TextOrigin} [origin] the text that the run came from, for the editor
 * @property {import("../player/story/story.js").Story} story
 */

/**
 * Creates an event handler that dispatches a custom event.
 * @typedef {(name: string, detail: unknown) => () => void} Sender
 */

/**
 * Returns a tab's template.
 * @typedef {(view: PanelView, send: Sender) => unknown} Tab
 */

/**
 * The tabs' labels, by the keys that scenarios use for them.
 * @type {Record<string, string>}
 */
const NAMES = {
  task: "Task",
  logs: "Logs",
  events: "Events",
  diagram: "Diagram",
  step: "Step",
  server: "Inspect",
  rules: "Rules",
  hand: "Messages",
  network: "Network",
  text: "Scenario",
  checks: "Invariants",
};

const IN_MENU = ["hand", "network", "text", "checks"];
/** A panel that is narrower than this has the diagram in the menu too, in pixels. */
const NARROW = 284;
/** The tabs that need no code of their own to be loaded. */
const PRELOADED = ["task", "logs", "events", "step"];

/**
 * Loads a tab's code. The editor and the diagram are the largest tabs, and all the others share one module.
 * @param {string} tab
 * @param {PanelView["loadEditor"]} loadEditor
 * @returns {Promise<{ bodies?: Record<string, Tab>, styles?: import("lit").CSSResult[] }>}
 */
export async function loadTab(tab, loadEditor) {
  if (PRELOADED.includes(tab)) return {};
  if (tab === "text") return { bodies: loadEditor && { text: await loadEditor() } };
  if (tab === "diagram") {
    await track(import("../diagram/diagram.js"));
    return {};
  }

  const { tabs, tabStyles, meterStyles } = await track(import("./tabs.js"));
  return { bodies: tabs, styles: [tabStyles, meterStyles] };
}

export class Panel extends BaseElement {
  static properties = {
    view: { attribute: false },
    tab: { attribute: false },
    bodies: { attribute: false },
    isCovered: { attribute: false },
    hasLogs: { attribute: false },
    isNarrow: { state: true },
  };

  static styles = [base, controls, panelStyles];

  /** The last tab rendered, so that a newly opened tab can be scrolled to the top. */
  opened = "";
  /**
   * The imports in progress.
   * @type {Record<string, Promise<void>>}
   */
  loading = {};
  focused = new FocusKeeper();
  measured = /** @type {Element} */ (this);

  constructor() {
    super();
    /** @type {PanelView | null} */
    this.view = null;
    this.tab = "events";
    /** True while a slotted “Why?” box covers the open tab. */
    this.isCovered = false;
    this.hasLogs = false;
    this.isNarrow = false;
    /**
     * The tabs that have loaded.
     * @type {Record<string, Tab>}
     */
    this.bodies = {};
  }

  measure() {
    this.isNarrow = this.clientWidth < NARROW;
  }

  /** The tabs that this run has. */
  get tabs() {
    const { hasTask, hasRules, loadEditor } = this.view ?? {};
    const missing = [
      !hasTask && "task",
      !this.hasLogs && "logs",
      !hasRules && "rules",
      !loadEditor && "text",
    ];
    return Object.keys(NAMES).filter((tab) => !missing.includes(tab));
  }

  get tabsInBar() {
    return this.tabs.filter((tab) => !IN_MENU.includes(tab) && !(this.isNarrow && tab === "diagram"));
  }

  /** The tab that is open. */
  get shown() {
    return this.tabs.includes(this.tab) ? this.tab : "events";
  }

  render() {
    if (!this.view) return nothing;
    const { shown, isCovered } = this;
    const isFromMenu = !this.tabsInBar.includes(shown);

    return html`
      <div class="bar">
        <div class="tabs" role="tablist" aria-label="About this run" @keydown=${this.onKey}>
          ${this.tabsInBar.map((key, n) => this.renderTab(key, isFromMenu ? n === 0 : key === shown))}
        </div>
        <button class="more ${isFromMenu ? "open" : ""}" aria-haspopup="menu"
          aria-label=${isFromMenu ? `More tabs: ${NAMES[shown]}` : "More tabs"} @click=${this.askForMenu}>
          <span>${isFromMenu ? NAMES[shown] : "More"}</span>
          <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M4 6l4 4 4-4"></path></svg>
        </button>
      </div>
      <div class="body" id="body" data-tab=${shown} role="tabpanel" aria-label=${NAMES[shown]} tabindex="0"
        ?inert=${isCovered}>${this.renderBody(this.view, shown)}</div>
      <slot></slot>`;
  }

  /**
   * @param {string} key
   * @param {boolean} isTabStop
   */
  renderTab(key, isTabStop) {
    return html`
      <button role="tab" id="tab-${key}" aria-selected=${key === this.shown} aria-controls="body"
        tabindex=${isTabStop ? 0 : -1} data-name=${NAMES[key]}
        @click=${this.sender("tab", key)}>${NAMES[key]}</button>`;
  }

  /**
   * @param {PanelView} view
   * @param {string} tab
   * @returns {unknown}
   */
  renderBody(view, tab) {
    if (tab === "task" || tab === "diagram") return html`<slot name=${tab}></slot>`;
    if (tab === "events") return html`${renderSwitchMarks(view, this.sender)}<slot name="events"></slot>`;
    if (tab === "logs")
      return html`<slot name="logs"></slot><slot name="card">${this.renderBody(view, "events")}</slot>`;
    if (tab === "step") return html`<slot name="card"></slot>`;

    const body = templateWithNames(this.bodies[tab]?.(view, this.sender), view.info);
    // The card explains each delivery that the user chooses from the list.
    return tab === "hand" ? html`<div class="choices">${body}</div><slot name="card"></slot>` : body;
  }

  /** @param {Event} event */
  askForMenu({ currentTarget: button }) {
    const keys = this.tabs.filter((tab) => !this.tabsInBar.includes(tab));
    this.bubble("more", { button, tabs: keys.map((key) => ({ key, name: NAMES[key] })) });
  }

  /** @param {string} tab */
  async load(tab) {
    const { bodies, styles = [] } = await loadTab(tab, this.view?.loadEditor);
    addStyles(this.renderRoot, ...styles);
    this.bodies = { ...this.bodies, ...bodies };
  }

  willUpdate() {
    this.focused.remember(this.renderRoot);
  }

  updated() {
    this.focused.restore();

    const isLoaded = PRELOADED.includes(this.shown) || this.bodies[this.shown];
    if (this.view && !isLoaded) this.loading[this.shown] ??= this.load(this.shown);

    const body = this.renderRoot.querySelector(".body");
    if (body && this.opened !== this.shown) body.scrollTop = 0;
    this.opened = this.shown;
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step) return;

    event.stopPropagation();
    event.preventDefault();

    const tabs = this.tabsInBar;
    const from = Math.max(0, tabs.indexOf(this.shown));
    const to = tabs[(from + step + tabs.length) % tabs.length];
    this.sender("tab", to)();
    /** @type {HTMLElement | null} */ (this.renderRoot.querySelector(`#tab-${to}`))?.focus();
  }

  /** @type {Sender} */
  sender = (name, detail) => () => {
    this.bubble(name, detail);
  };
}

define("playground-panel", Panel);
