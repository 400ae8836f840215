// The sandbox's tab bar and body. The Events tab shows the slotted feed. Every other tab is a template function,
// loaded on demand. A step's card takes the place of the feed, and shares the Messages tab.

import { colourTerms } from "../ui/colour.js";
import { addStyles, BaseElement, css, define, html, nothing } from "../ui/element.js";
import { FocusKeeper } from "../ui/keep-focus.js";
import { track } from "../ui/pending.js";
import { base, controls, hues } from "../ui/styles.js";
import { renderSwitchMarks } from "./switch-marks.js";

/** @import { ClientFrame, Declined, Frame, Info, LinkView, OptionView, RuleView } from "../engine/types" */

const panelStyles = css`
  :host {
    display: flex;
    flex-direction: column;
    min-height: 0;
    container-type: inline-size;
    font-size: var(--s1);
    line-height: 1.45;
  }
  .bar {
    flex: none;
    display: flex;
    border-bottom: 1px solid var(--line);
    font-size: var(--s2);
  }
  .tabs {
    flex: 1;
    min-width: 0;
    display: flex;
    gap: 0 16px;
    overflow-x: auto;
    scrollbar-width: none;
  }
  .tabs button {
    min-height: 36px;
    padding: 4px 0;
    border: 0;
    border-radius: 0;
    background: none;
    color: var(--dim);
    white-space: nowrap;
  }
  .tabs button:hover:enabled {
    background: none;
    color: var(--ink);
  }
  @container (width < 600px) {
    .bar {
      font-size: var(--s1);
    }
  }
  @container (width < 480px) {
    .tabs {
      gap: 0 9px;
    }
  }
  @container (width < 400px) {
    .tabs {
      gap: 0 6px;
      justify-content: space-between;
      letter-spacing: -0.02em;
    }
  }
  .tabs button[aria-selected="true"] {
    color: var(--ink);
    font-weight: 600;
    box-shadow: inset 0 -2px var(--ink);
  }
  .tabs button:focus-visible {
    outline-offset: -3px;
  }
  .body {
    flex: 1;
    min-height: 0;
    overflow: auto;
    margin: 0 -14px;
    padding: 10px 14px;
    overscroll-behavior: contain;
  }
  .body:focus-visible {
    outline-offset: -3px;
  }
  .body:has(playground-text) {
    overflow: hidden;
  }
  .body:has(slot) {
    display: flex;
    flex-direction: column;
    padding-block: 4px 0;
  }
  .bar:has(+ .body > [name="card"]) {
    display: var(--bar-above-card, flex);
  }
  .body:has(+ slot) {
    flex: 1 1 0;
    min-height: 76px;
    padding-block: 4px;
  }
  .switched {
    flex: none;
    max-height: 40%;
    overflow: hidden auto;
    scrollbar-width: thin;
    border-bottom: 1px solid var(--line);
  }
  .switched li {
    display: flex;
    align-items: baseline;
    gap: 8px;
  }
  .switched p {
    flex: 1;
    min-width: 0;
  }
  .body .switched button {
    min-height: 26px;
    padding: 2px;
  }
  .hint,
  .was {
    color: var(--dim);
  }
  h2 {
    font-size: inherit;
    font-weight: 650;
  }
  /* Shared styles for buttons and cards. */
  .body button {
    min-height: 30px;
    padding: 2px 10px;
    text-align: left;
  }
  .body [aria-pressed="true"] {
    border-color: var(--ink);
    background: var(--press);
    font-weight: 650;
  }
  .witness,
  .kept,
  .lost,
  .progress {
    padding: 8px 12px;
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--raised);
  }
`;

/**
 * @typedef {object} PanelView
 * @property {Frame} frame
 * @property {Info} info
 * @property {RuleView[]} rules
 * @property {OptionView[]} options the protocol's options
 * @property {OptionView[]} openedOptions the options as they were when the run was opened
 * @property {Declined[]} declines the properties that the protocol doesn't guarantee
 * @property {import("../engine/types").Inside | null} inside the state of the server that was selected when
 *   it was requested
 * @property {LinkView[]} links
 * @property {string} ends the selected link, such as "n1-n2", or empty for all links
 * @property {ClientFrame[]} clients the clients, with their full request history
 * @property {string} server the selected server or client
 * @property {() => Promise<Tab>} [loadEditor] only the page has an editor, so figures don't bundle it
 * @property {boolean} hasTools false in an embedded figure, which can't search for counterexamples
 * @property {boolean} hasRules false for a user's program
 * @property {{ client: string } | null} asked the client whose command field has the focus
 * @property {string} text the whole run as scenario text
 * @property {string} own the text that was opened, as its author wrote it; empty if the run came from a link
 * @property {{ text: string } | null} handed a scenario that was dropped on the page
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
  events: "Events",
  server: "Inspect",
  hand: "Messages",
  rules: "Rules",
  network: "Network",
  text: "Scenario",
  checks: "Checks",
};

export class Panel extends BaseElement {
  static properties = {
    view: { attribute: false },
    tab: { attribute: false },
    bodies: { attribute: false },
    hasCard: { attribute: false },
  };

  static styles = [base, controls, hues, panelStyles];

  /** The last tab rendered, so that a newly opened tab can be scrolled to the top. */
  opened = "";
  /**
   * The imports in progress.
   * @type {Record<string, Promise<void>>}
   */
  loading = {};
  focused = new FocusKeeper();

  constructor() {
    super();
    /** @type {PanelView | null} */
    this.view = null;
    this.tab = "events";
    this.hasCard = false;
    /**
     * The tabs that have loaded.
     * @type {Record<string, Tab>}
     */
    this.bodies = {};
  }

  /**
   * The visible tabs. Checks is opened from the stage, and takes the place of Scenario while it's open so that
   * the row still fits.
   */
  get tabs() {
    const last = this.tab === "checks" ? "checks" : this.view?.loadEditor ? "text" : "";
    const hidden = ["text", "checks", this.view?.hasRules ? "" : "rules"];
    return Object.keys(NAMES).filter((tab) => tab === last || !hidden.includes(tab));
  }

  /** The tab that is open. */
  get shown() {
    const tabs = this.tabs;
    return tabs.includes(this.tab) ? this.tab : tabs[0];
  }

  render() {
    if (!this.view) return nothing;
    const tab = this.shown;
    return html`
      <div class="bar"><div class="tabs" role="tablist" aria-label="About this run" @keydown=${this.onKey}>
        ${this.tabs.map(
          (
            key,
          ) => html`<button role="tab" id="tab-${key}" aria-selected=${key === tab} aria-controls="body" tabindex=${key === tab ? 0 : -1}
            @click=${this.sender("tab", key)}>${NAMES[key]}</button>`,
        )}
      </div><slot name="actions"></slot></div>
      <div class="body" id="body" role="tabpanel" aria-labelledby="tab-${tab}" tabindex="0">${this.renderBody(this.view, tab)}</div>
      ${this.hasCard && tab === "hand" ? html`<slot name="card"></slot>` : nothing}`;
  }

  /**
   * @param {PanelView} view
   * @param {string} tab
   */
  renderBody(view, tab) {
    if (tab !== "events") return this.bodies[tab]?.(view, this.sender);
    if (this.hasCard) return html`<slot name="card"></slot>`;
    return html`${renderSwitchMarks(view, this.sender)}<slot name="events"></slot>`;
  }

  /**
   * Loads either the editor, which is by far the largest tab, or all the other tabs.
   * @param {string} part
   */
  async load(part) {
    if (part === "text") {
      const text = await this.view?.loadEditor?.();
      if (text) this.bodies = { ...this.bodies, text };
      return;
    }
    const { tabs, tabStyles, meterStyles } = await track(import("./tabs.js"));
    addStyles(this.renderRoot, tabStyles, meterStyles);
    this.bodies = { ...this.bodies, ...tabs };
  }

  willUpdate() {
    this.focused.remember(this.renderRoot);
  }

  updated() {
    if (this.view) colourTerms(this, this.view.frame.nodes);
    this.focused.restore();
    const part = this.shown === "text" ? "text" : "others";
    const isLoaded = this.shown === "events" || this.bodies[this.shown];
    if (this.view && !isLoaded) this.loading[part] ??= this.load(part);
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
    const tabs = this.tabs;
    const to = tabs[(tabs.indexOf(this.shown) + step + tabs.length) % tabs.length];
    this.sender("tab", to)();
    /** @type {HTMLElement | null} */ (this.renderRoot.querySelector(`#tab-${to}`))?.focus();
  }

  /** @type {Sender} */
  sender = (name, detail) => () => {
    this.bubble(name, detail);
  };
}

define("playground-panel", Panel);
