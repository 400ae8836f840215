// The element that shows a client history: the operations on one key, with controls for choosing the key and
// paging through them.

import { BaseElement, css, define, html, nothing } from "../../ui/element.js";
import { groupDigits } from "../../ui/format.js";
import { readSelection } from "../../ui/lists.js";
import { base, controls, hues } from "../../ui/styles.js";
import { draw, historyStyles } from "../../views/timeline/history-drawing.js";

/** @import { HistoryPicture, HistoryView } from "../../engine/types" */
/** @import { HistoryMode } from "./mode.js" */

/** How many operations the Earlier and Later buttons move by. */
const STEP = 40;
/** The width reserved for client names, in pixels. */
const NAMES_WIDTH = 132;
const DOT_EXPLANATION =
  "Its dot marks when it takes effect, in an order that explains the results, " +
  "and its colour shows the key's value at that point.";

class HistoryElement extends BaseElement {
  static properties = {
    mode: { attribute: false },
    history: { attribute: false },
    shown: { attribute: false },
    step: { attribute: false },
    room: { attribute: false },
  };

  static styles = [
    base,
    controls,
    hues,
    historyStyles,
    css`
      :host {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        align-content: center;
        gap: 12px;
        min-width: 0;
        min-height: 0;
        padding: 8px 34px 24px 8px;
        overflow-y: auto;
      }
      .keys {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 8px 20px;
        padding: 0;
        font-size: var(--s1);
      }
      .keys:has(*) {
        padding-bottom: 12px;
      }
      select {
        max-width: 60vw;
      }
      .moves {
        display: inline-flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 8px;
      }
      .below {
        display: grid;
        gap: 6px;
        padding: 14px 0;
        font-size: var(--s1);
        line-height: 1.45;
      }
      .below > * {
        max-width: 60em;
        overflow-wrap: anywhere;
      }
      details ol {
        display: grid;
        gap: 2px;
        padding-top: 8px;
        font:
          var(--s1) / 1.45 ui-monospace,
          monospace;
      }
      .names li {
        padding: 0 6px 0 12px;
      }
    `,
  ];

  measured = /** @type {Element} */ (this);

  constructor() {
    super();
    /** @type {HistoryMode | null} */
    this.mode = null;
    /** @type {HistoryView | null} */
    this.history = null;
    /** @type {HistoryPicture | null} */
    this.shown = null;
    /** @type {number | null} */
    this.step = null;
    this.room = 800;
  }

  measure() {
    this.room = Math.max(200, this.clientWidth - NAMES_WIDTH - 66);
  }

  /** @param {Map<string, unknown>} changed */
  updated(changed) {
    const scrolled = this.renderRoot.querySelector(".scrolled");
    if (!scrolled || !(changed.has("shown") || changed.has("room"))) return;
    const misfit = this.renderRoot.querySelector(".misfit");
    scrolled.scrollLeft = misfit instanceof SVGGElement ? Number(misfit.dataset.x) - this.room / 2 : 0;
  }

  render() {
    const { history, shown } = this;
    if (!history || !shown) return nothing;

    const hasOrder = shown.values.length > 0 && shown.bars.some(({ effect }) => effect !== null);
    const operations = shown.bars.map(
      ({ told, role }) => html`<li class=${role === "misfit" ? "red" : ""}>${told}</li>`,
    );

    return html`
      <div class="keys">
        ${history.keys.length > 1 ? this.renderKeys(history) : nothing}
        ${shown.before || shown.after ? this.renderMoves(shown) : nothing}
      </div>
      ${draw(shown, this.room, this.step)}
      <div class="below">
        <p>Each bar runs from a request to its response. ${hasOrder ? DOT_EXPLANATION : ""}</p>
        ${history.notes.map((note) => html`<p class="dim">${note}</p>`)}
        <details>
          <summary>Show these operations as text</summary>
          <ol>${operations}</ol>
        </details>
      </div>`;
  }

  /**
   * @param {number} key
   * @param {number} [from]
   */
  showKey(key, from) {
    this.mode?.page.reportErrors(this.mode.showKey(key, from));
  }

  /** @param {HistoryView} history */
  renderKeys({ keys, more }) {
    const choose = (/** @type {Event} */ event) => this.showKey(Number(readSelection(event)));
    const options = keys.map(({ number, name, operations, verdict }) => {
      const label = `${name} (${groupDigits(operations)}${verdict === "linearizable" ? "" : `, ${verdict}`})`;
      return html`<option value=${number} ?selected=${number === this.mode?.key}>${label}</option>`;
    });

    return html`
      <label>Key <select @change=${choose}>${options}</select></label>
      ${more ? html`<span class="dim">and ${groupDigits(more)} more</span>` : nothing}`;
  }

  /** @param {HistoryPicture} shown */
  renderMoves({ before, after, bars }) {
    const move = (/** @type {number} */ by) => () =>
      this.showKey(this.mode?.key ?? 0, Math.max(0, before + by));
    return html`<span class="moves">
      <button ?disabled=${!before} @click=${move(-STEP)}>Earlier</button>
      <button ?disabled=${!after} @click=${move(STEP)}>Later</button>
      <span class="dim">${groupDigits(bars.length)} of ${groupDigits(before + after + bars.length)} operations</span>
    </span>`;
  }
}

define("playground-history", HistoryElement);
