// Shows a tooltip that defines a glossary term in a caption when the user hovers over, taps or focuses the
// term.

import { loadGlossary, splitAtTerms } from "../../../content/glossary.js";
import { reportsIn, splitAtReports } from "../../../content/reports.js";
import { html, nothing } from "../../../ui/element.js";

/** @import { Entry, Glossary } from "../../../content/glossary.js" */
/** @import { BaseElement } from "../../../ui/element.js" */

/** The tooltip's width, and its distance from the window's edge, in pixels. */
const WIDTH = 320;
const EDGE = 8;
/** The tooltip overlaps its term by this many pixels, so that the pointer can move from one to the other. */
const OVERLAP = 1;

export class WordTip {
  /** @param {BaseElement} bar the element that contains the caption */
  constructor(bar) {
    this.bar = bar;
    /** @type {Glossary} */
    this.glossary = new Map();
    this.protocol = "";
    /**
     * The entry currently shown.
     * @type {Entry | null}
     */
    this.entry = null;
    /** The caption. */
    this.words = "";
    bar.addController(this);
  }

  /** Called by Lit when the bar leaves the page, where an open tooltip would go on swallowing Escape. */
  hostDisconnected() {
    if (this.entry) this.hide();
  }

  /**
   * Loads a protocol's glossary.
   * @param {string} protocol the protocol's key, or an empty string
   */
  async useGlossaryOf(protocol) {
    if (protocol === this.protocol) return;
    this.protocol = protocol;

    // If the download fails, captions simply have no tooltips.
    const glossary = protocol ? await loadGlossary(protocol).catch(() => new Map()) : new Map();
    if (this.protocol !== protocol) return; // another protocol was requested in the meantime

    this.glossary = glossary;
    this.bar.requestUpdate();
  }

  /**
   * Hides the tooltip when the caption changes.
   * @param {string} words
   * @returns {boolean} true if a term had the focus
   */
  follow(words) {
    if (words === this.words) return false;
    this.words = words;
    if (this.entry) this.hide();
    return this.bar.renderRoot.activeElement?.localName === "dfn";
  }

  /**
   * Marks up the glossary terms in a part of the caption, and links the bug reports that it mentions.
   * @param {string} text
   * @param {Set<Entry>} known the entries that have already been marked
   * @param {Entry[]} names extra entries with multi-word names
   */
  mark(text, known, names) {
    return splitAtReports(text, reportsIn(this.words)).flatMap(({ text: part, address }) =>
      address
        ? html`<a class="cited" href=${address} target="_blank" rel="noopener">${part}</a>`
        : this.markTerms(part, known, names),
    );
  }

  /**
   * @param {string} text
   * @param {Set<Entry>} known
   * @param {Entry[]} names
   */
  markTerms(text, known, names) {
    return splitAtTerms(text, this.glossary, known, names).map(({ text: part, entry }) => {
      if (!entry) return part;
      const show = (/** @type {Event} */ event) => this.show(entry, event);
      return html`<dfn tabindex="0" aria-describedby="tip" @focus=${show} @blur=${this.hide}
        @pointermove=${show} @pointerleave=${this.onLeave}>${part}</dfn>`;
    });
  }

  render() {
    const { entry } = this;
    const definition = entry ? html`<b>${entry.word}</b> ${entry.says}` : nothing;
    return html`<div id="tip" role="tooltip" popover="manual" @pointerleave=${this.hide}>${definition}</div>`;
  }

  /**
   * Shows a term's tooltip. It responds to pointer movement, not entry, because a new caption may appear
   * under a resting pointer.
   * @param {Entry} entry
   * @param {Event} event
   */
  show(entry, { currentTarget }) {
    if (this.entry === entry) return;

    // This throws before Firefox 125 and Safari 17, so call it before changing any state.
    this.element.showPopover();
    this.entry = entry;
    addEventListener("keydown", this.onKey, true); // the focus may be anywhere while the pointer is on the term
    this.bar.renderNow();

    const { style, currentCSSZoom: zoom = 1 } = this.element; // optional API: only a presentation zooms the page
    const { x, top, bottom } = /** @type {HTMLElement} */ (currentTarget).getBoundingClientRect();
    const room = innerWidth / zoom - 2 * EDGE;
    const width = Math.min(WIDTH, room);

    style.width = `${width}px`;
    style.left = `${Math.max(EDGE, Math.min(x / zoom, EDGE + room - width))}px`;

    // The tooltip goes above its term, unless the window is too short for that.
    const above = top / zoom - this.element.offsetHeight + OVERLAP;
    style.top = `${above < 0 ? bottom / zoom - OVERLAP : above}px`;
  }

  hide = () => {
    removeEventListener("keydown", this.onKey, true);
    this.element.hidePopover();
    this.entry = null;
  };

  /**
   * Keeps the tooltip open while its term has the focus, or if the pointer moves onto it.
   * @param {PointerEvent} event
   */
  onLeave = ({ currentTarget, relatedTarget }) => {
    const isOnTip = this.element.contains(/** @type {Node | null} */ (relatedTarget));
    if (!isOnTip && this.bar.renderRoot.activeElement !== currentTarget) this.hide();
  };

  /** @param {KeyboardEvent} event */
  onKey = (event) => {
    if (event.key !== "Escape") return;
    event.stopPropagation(); // the host page may also use Escape to close something
    this.hide();
  };

  get element() {
    return /** @type {HTMLElement} */ (this.bar.renderRoot.querySelector("#tip"));
  }
}
