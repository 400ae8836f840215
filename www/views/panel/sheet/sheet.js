// <playground-sheet> shows a protocol's rules on one sheet, and lights the lines that a run applies. Pressing a line
// emits `strike` with its rule, and `change` follows any news from the engine. The sheet is one tab stop, and the arrow
// keys move between its lines.

import { BaseElement, define, html, nothing, svg } from "../../../ui/element.js";
import { withNames } from "../../../ui/names.js";
import { base, controls } from "../../../ui/styles.js";
import { lineText, withVariables } from "../../player/story/struck.js";
import { Lighting } from "./lighting.js";
import { sheetStyles } from "./styles.js";
import { renderTip, showTip } from "./tip.js";

/** @import { Frame, SheetBoxView, SheetLineView } from "../../../engine/types" */
/** @import { Player } from "../../player/player.js" */

const SIGNS = {
  start: svg`<path class="start" d="M3.5 2.5v7L9 6z"></path>`,
  progress: svg`<path d="M3 1.5h6v1L3 9.5v1h6v-1L3 2.5z"></path>`,
  held: svg`<path d="M2 6.5l2.8 2.8L10 3"></path>`,
  refused: svg`<circle cx="6" cy="6" r="4.5"></circle><path d="M4 6h4"></path>`,
  overridden: svg`<path d="M6 1.5v5.5M6 10.3v.2"></path>`,
};
const SPOKEN = { held: "Passed.", refused: "Refused.", overridden: "Would have refused." };

/** @param {keyof typeof SIGNS | ""} name */
const renderSign = (name) =>
  html`<span class="sign">${name && html`<svg viewBox="0 0 12 12" aria-hidden="true">${SIGNS[name]}</svg>`}</span>`;

export class Sheet extends BaseElement {
  static properties = {
    player: { attribute: false },
    frame: { attribute: false },
    renderKey: { attribute: false },
    current: { attribute: false },
    greysInactive: { type: Boolean },
    unlit: { type: Boolean },
    tipped: { state: true },
    tabStop: { state: true },
  };

  static styles = [base, controls, sheetStyles];

  lighting = new Lighting(() => {
    this.requestUpdate();
    this.emit("change");
  });
  /** The last `current` line that was brought into view. */
  revealed = "";

  constructor() {
    super();
    /** @type {Player | null} */
    this.player = null;
    /** @type {Frame | null} */
    this.frame = null;
    this.renderKey = 0;
    /** The rule whose line is marked, because the screen is about it. */
    this.current = "";
    /** True to grey the rules that the run's options don't use. */
    this.greysInactive = false;
    /** True if the run isn't on screen, so that lit lines would mean nothing. */
    this.unlit = false;
    /** The rule whose tooltip is showing. */
    this.tipped = "";
    /** The rule or the folded box that last had the focus. */
    this.tabStop = "";
  }

  willUpdate() {
    if (this.player) this.lighting.follow(this.player);
  }

  render() {
    const { sheet, rules } = this.lighting;
    if (!sheet) return nothing;

    const open = sheet.columns.flat();
    const lines = [...open, ...sheet.folded].flatMap((box) => box.lines);
    const isKnown = rules.has(this.tabStop) || sheet.folded.some(({ title }) => title === this.tabStop);
    const stop = isKnown ? this.tabStop : lines.find(({ rule }) => rule)?.rule;
    const [left, middle, right] = sheet.columns.map((boxes) => boxes.map((box) => this.renderBox(box, stop)));

    return html`
      <div class="index">${open.map((box) => this.renderIndexEntry(box))}</div>
      <slot></slot>
      <div class="columns" @keydown=${this.onKey} @pointerleave=${this.hideTip} @focusout=${this.onBlur}>
        <div class="column">${left}</div>
        <div class="column">${middle}${renderKey(lines)}</div>
        <div class="column">
          ${right}
          <div class="folded">${sheet.folded.map((box) => this.renderFolded(box, stop))}</div>
        </div>
        ${renderTip(rules.get(this.tipped))}
      </div>`;
  }

  /** Brings the current line into view when a link, rather than a press, has made it the current one. */
  updated() {
    const line = this.currentLine;
    if (this.current === this.revealed || (this.current && !line)) return;

    this.revealed = this.current;
    line?.closest("details")?.setAttribute("open", "");
    line?.scrollIntoView({ block: "nearest" });
  }

  get lit() {
    return this.unlit ? [] : this.lighting.lit;
  }

  /** @returns {HTMLElement | null} */
  get currentLine() {
    return this.renderRoot.querySelector(".line[aria-current]");
  }

  /** Returns the keyboard to where it was on the sheet. */
  focus() {
    /** @type {HTMLElement | null} */ (this.renderRoot.querySelector('[tabindex="0"]'))?.focus();
  }

  /** @param {SheetBoxView} box */
  litIn({ lines }) {
    return this.lit.filter(({ key }) => lines.some(({ rule }) => rule === key));
  }

  /** @param {SheetBoxView} box */
  renderIndexEntry(box) {
    const scroll = () =>
      this.renderRoot.querySelector(`[aria-label="${box.title}"]`)?.parentElement?.scrollIntoView();
    return html`
      <button tabindex="-1" class=${this.litIn(box).length > 0 ? "lit" : ""} @click=${scroll}>${box.title}</button>`;
  }

  /** @param {SheetBoxView} box */
  renderHeading(box) {
    const servers = [...new Set(this.litIn(box).map(({ server }) => server))].filter(Boolean);
    const actor = withNames(`at ${servers.join(", ")}`, this.player?.info);
    return html`
      ${box.title} <span class="note">${box.note}</span>
      ${servers.length > 0 ? html`<span class="actor" aria-hidden="true">${actor}</span>` : nothing}`;
  }

  /**
   * @param {SheetBoxView} box
   * @param {unknown} stop the tab stop
   */
  renderBox(box, stop) {
    return html`<div class="box"><h2>${this.renderHeading(box)}</h2>${this.renderLines(box, stop)}</div>`;
  }

  /**
   * @param {SheetBoxView} box
   * @param {unknown} stop
   */
  renderFolded(box, stop) {
    return html`
      <details class="box">
        <summary tabindex=${box.title === stop ? 0 : -1} @focus=${() => (this.tabStop = box.title)}>
          ${this.renderHeading(box)} <span class="count">${box.lines.length}</span>
        </summary>
        ${this.renderLines(box, stop)}
      </details>`;
  }

  /**
   * @param {SheetBoxView} box
   * @param {unknown} stop
   */
  renderLines({ title, lines }, stop) {
    return html`<ul aria-label=${title}>${lines.map((line) => html`<li>${this.renderLine(line, stop)}</li>`)}</ul>`;
  }

  /**
   * @param {SheetLineView} line
   * @param {unknown} stop
   */
  renderLine(line, stop) {
    const rule = this.lighting.rules.get(line.rule ?? "");
    const indent = line.qualifies ? "indented" : "";
    const words = html`<span class="number">${line.number}</span><span class="words">${withVariables(line.text)}</span>`;
    if (!rule) return html`<p class="line ${indent}">${words}</p>`;

    const { key, kind, on } = rule;
    const { verdict } = this.lit.find((lit) => lit.key === key) ?? {};
    const sign =
      verdict ?? (line.isGoodStart ? "start" : kind === "liveness" || kind === "option" ? "progress" : "");
    const inactive = this.greysInactive && rule.inactiveWithout ? "inactive" : "";
    const tip = (/** @type {Event} */ event) => this.onPoint(key, event);

    return html`
      <button class="line ${indent} ${inactive} ${kind === "extra" ? "extra" : ""}" role="switch" aria-checked=${on}
        aria-label=${lineText(line)} aria-description=${`${rule.words} ${verdict ? SPOKEN[verdict] : ""}`.trim()}
        aria-current=${key === this.current ? "true" : nothing} tabindex=${key === stop ? 0 : -1}
        data-rule=${key} data-verdict=${verdict ?? nothing}
        @click=${() => this.onPress(rule)} @focus=${tip} @pointerenter=${tip}>
        ${words}${renderSign(sign)}<span class="switch"></span>
      </button>`;
  }

  /** @param {import("../../../engine/types").RuleView} rule */
  onPress(rule) {
    this.hideTip();
    this.emit("strike", rule);
  }

  /**
   * Shows a line's tooltip for a mouse or the keyboard. A tap presses the line instead.
   * @param {string} key
   * @param {Event} event
   */
  async onPoint(key, event) {
    const line = /** @type {HTMLElement} */ (event.currentTarget);
    if (event.type === "focus") this.tabStop = key;
    if (event instanceof PointerEvent ? event.pointerType !== "mouse" : !line.matches(":focus-visible"))
      return;

    this.tipped = key;
    await this.updateComplete;
    if (this.tipped === key) showTip(this.tip, line);
  }

  /** @param {FocusEvent} event */
  onBlur({ relatedTarget }) {
    if (!this.tip.contains(/** @type {Node | null} */ (relatedTarget))) this.hideTip();
  }

  hideTip() {
    if (this.tipped) this.tip.hidePopover();
    this.tipped = "";
  }

  get tip() {
    return /** @type {HTMLElement} */ (this.renderRoot.querySelector(".tip"));
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const { key } = event;
    const here = /** @type {HTMLElement} */ (event.target);
    const all = /** @type {NodeListOf<HTMLElement>} */ (
      this.renderRoot.querySelectorAll("button.line, summary")
    );
    const stops = [...all].filter(
      (stop) => stop.localName === "summary" || !stop.closest("details:not([open])"),
    );
    const boxes = stops.filter((stop, n) => stop.closest(".box") !== stops[n - 1]?.closest(".box"));
    const box = boxes.findIndex((first) => first.closest(".box") === here.closest(".box"));

    /** @type {Record<string, HTMLElement | undefined>} */
    const targets = {
      ArrowDown: stops[stops.indexOf(here) + 1],
      ArrowUp: stops[stops.indexOf(here) - 1],
      PageDown: boxes[box + 1],
      PageUp: boxes[box - 1],
      Home: stops[0],
      End: stops.at(-1),
    };
    const closesTip = key === "Escape" && this.tipped !== "";
    if (!(key in targets) && key !== " " && key !== "Enter" && !closesTip) return;

    // The same keys are the player's shortcuts.
    event.stopPropagation();
    if (closesTip) this.hideTip();
    if (key in targets) event.preventDefault();
    targets[key]?.focus();
  }
}

/**
 * Explains the signs that a sheet uses.
 * @param {SheetLineView[]} lines
 */
function renderKey(lines) {
  const start = html`<p>${renderSign("start")} A good line to start with</p>`;
  return html`
    <div class="key">
      ${lines.some(({ isGoodStart }) => isGoodStart) ? start : nothing}
      <p>${renderSign("progress")} Not needed for safety</p>
    </div>`;
}

define("playground-sheet", Sheet);
