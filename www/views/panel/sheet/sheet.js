// <playground-sheet> shows a protocol's rules on one sheet, and lights the lines that a run applies. Pressing a rule
// emits `press`, and `change` follows any news from the engine or a change of the line that the user points at. The
// sheet is one tab stop, and the arrow keys move between its lines.

import { renderCitation } from "../../../content/citations.js";
import { BaseElement, define, html, nothing } from "../../../ui/element.js";
import { withNames } from "../../../ui/names.js";
import { base, controls } from "../../../ui/styles.js";
import { lineText, withVariables } from "../../player/story/struck.js";
import { sheetLayouts } from "./layouts.js";
import { Lighting } from "./lighting.js";
import { idOf, renderLine } from "./line.js";
import { renderLegend, renderReference } from "./notes.js";
import { sheetStyles } from "./styles.js";

/** @import { Frame, SheetBoxView, SheetLineView } from "../../../engine/types" */
/** @import { Player } from "../../player/player.js" */

export class Sheet extends BaseElement {
  static properties = {
    player: { attribute: false },
    frame: { attribute: false },
    renderKey: { attribute: false },
    current: { attribute: false },
    linkOf: { attribute: false },
    inSandbox: { type: Boolean },
    unlit: { type: Boolean },
    isCovered: { attribute: false },
    pointed: { state: true },
    tabStop: { state: true },
  };

  static styles = [base, controls, sheetStyles, sheetLayouts];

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
    /**
     * Returns the label of the link that replaces a rule's switch, or an empty string.
     * @type {(key: string) => string}
     */
    this.linkOf = () => "";
    /** True to add the footer and the rules that the protocol doesn't have, and to grey those that the run doesn't use. */
    this.inSandbox = false;
    /** True if the run isn't on screen or hasn't moved, so that lit lines would mean nothing. */
    this.unlit = false;
    /** True while a rule's story takes the sheet's place. */
    this.isCovered = false;
    /** The line that the user last hovered over or focused. It outlasts the hover, so that its source can be clicked. */
    this.pointed = "";
    /** The line or the folded box that last had the focus. */
    this.tabStop = "";
  }

  /** @param {Map<string, any>} changed */
  willUpdate(changed) {
    if (this.player) this.lighting.follow(this.player);

    const hasMoved = changed.has("frame") && changed.get("frame")?.position !== this.frame?.position;
    const isReading = this.inSandbox || (this.player?.isPlaying && this.matches(":hover"));
    if ((hasMoved && !isReading) || changed.has("current")) this.point("");
    if (changed.has("current") && this.current) this.tabStop = this.current;

    // A translator would go through the whole hidden sheet before it got to the story's captions.
    if (changed.has("isCovered")) {
      this.translate = !this.isCovered;
      this.texts.refresh();
    }
  }

  get columns() {
    return this.lighting.sheet?.columns.filter((boxes) => boxes.length > 0) ?? [];
  }

  /** The folded boxes of rules. The Rules page only has the extra rules if the address names one of them. */
  get folded() {
    const { sheet, rules } = this.lighting;
    const isWanted = (/** @type {SheetLineView} */ { rule }) =>
      rule && (this.inSandbox || rule === this.current || rules.get(rule)?.kind !== "extra");
    return sheet?.folded.filter(({ lines }) => lines.some(isWanted)) ?? [];
  }

  get lines() {
    return [...this.columns.flat(), ...(this.lighting.sheet?.folded ?? [])].flatMap((box) => box.lines);
  }

  /** @param {string} id */
  find(id) {
    return { line: this.lines.find((line) => idOf(line) === id), rule: this.lighting.rules.get(id) };
  }

  render() {
    const { columns, folded, lines } = this;
    if (lines.length === 0) return nothing;

    const shown = [...columns.flat(), ...folded].flatMap((box) => box.lines);
    const stops = [...shown.map(idOf), ...folded.map(({ title }) => title)];
    const stop = stops.includes(this.tabStop) ? this.tabStop : stops[0];
    const last = html`<div class="folded">${folded.map((box) => this.renderFolded(box, stop))}</div>`;
    /** @type {(boxes: SheetBoxView[], n: number) => unknown} */
    const renderColumn = (boxes, n) => html`
      <div class="column">
        ${boxes.map((box) => this.renderBox(box, stop))}
        ${n === columns.length - 1 ? last : nothing}
      </div>`;

    return html`
      <div class="index" ?hidden=${!this.inSandbox}>${columns.flat().map((box) => this.renderIndexEntry(box))}</div>
      <slot></slot>
      <label class="exact"><input type="checkbox"> Show the exact conditions</label>
      <div class="columns" data-count=${columns.length} @keydown=${this.onKey} @click=${this.onClick}>
        ${columns.map(renderColumn)}
        <div class="notes">${renderReference(this.lighting.sheet?.folded ?? [])}${renderLegend(lines)}</div>
      </div>
      ${this.inSandbox ? html`<div class="footer">${this.renderFooter()}</div>` : nothing}`;
  }

  renderFooter() {
    const { line, rule } = this.find(this.pointed || this.current);
    if (!line) return html`<p class="dim">Point at a rule to see its exact condition and its source.</p>`;

    const setting = rule?.inactiveWithout;
    return html`
      <p>${withVariables(line.condition || (rule?.words ?? lineText(line)))}</p>
      ${setting ? html`<p class="dim">Needs the option “${setting.option} ${setting.value}”.</p>` : nothing}
      <p class="dim source">${rule ? renderCitation(rule.source) : "This can't be switched off."}</p>`;
  }

  /** Brings the current line into view when a link, rather than a press, has made it the current one. */
  updated() {
    const line = this.currentLine;
    if (this.current === this.revealed || (this.current && !line)) return;

    this.revealed = this.current;
    line?.closest("details")?.setAttribute("open", "");
    line?.scrollIntoView({ block: this.inSandbox ? "start" : "nearest" });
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
      this.renderRoot.querySelector(`[data-box="${box.title}"]`)?.parentElement?.scrollIntoView();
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
   * @param {string} stop the tab stop
   */
  renderBox(box, stop) {
    return html`<div class="box"><h2>${this.renderHeading(box)}</h2>${this.renderLines(box, stop)}</div>`;
  }

  /**
   * @param {SheetBoxView} box
   * @param {string} stop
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
   * @param {string} stop
   */
  renderLines({ title, lines }, stop) {
    return html`<ul aria-label=${title} data-box=${title}>${lines.map((line) => renderLine(this, line, stop))}</ul>`;
  }

  /**
   * Follows a mouse or the keyboard. A tap presses the line instead.
   * @param {string} id
   * @param {Event} event
   */
  onPoint(id, event) {
    const line = /** @type {HTMLElement} */ (event.target);
    if (event.type === "focusin") this.tabStop = id;
    if (event instanceof PointerEvent ? event.pointerType === "mouse" : line.matches(":focus-visible"))
      this.point(id);
  }

  /** @param {string} id */
  point(id) {
    if (id === this.pointed) return;
    this.pointed = id;
    this.emit("change");
  }

  /**
   * Brings a box into view as it's unfolded, because the folded boxes are at the bottom of the window.
   * @param {Event} event
   */
  onClick({ target }) {
    const box = /** @type {Element} */ (target).closest("summary")?.parentElement;
    if (box) requestAnimationFrame(() => box.scrollIntoView({ block: "nearest" }));
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const { key } = event;
    const here = /** @type {HTMLElement} */ (event.target);
    const all = /** @type {NodeListOf<HTMLElement>} */ (this.renderRoot.querySelectorAll(".line, summary"));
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
    const stopsPointing = key === "Escape" && this.pointed !== "";
    if (!(key in targets) && key !== " " && key !== "Enter" && !stopsPointing) return;

    // The same keys are the player's shortcuts.
    event.stopPropagation();
    if (stopsPointing) this.point("");
    if (key in targets) event.preventDefault();
    targets[key]?.focus();
  }
}

define("playground-sheet", Sheet);
