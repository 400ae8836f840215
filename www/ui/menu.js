// A keyboard-accessible menu. Disabled items explain why they are disabled.

import { BaseElement, css, define, html, nothing, unsafeCSS } from "./element.js";
import { CRAMPED } from "./media-queries.js";
import { menuPosition, widthNextTo } from "./menu-position.js";
import { templateWithNames } from "./names.js";
import { base, controls } from "./styles.js";

/**
 * @typedef {object} MenuItem
 * @property {string} label
 * @property {boolean} enabled
 * @property {string} why why a disabled item can't be chosen
 * @property {string} [note] a description of an enabled item
 * @property {MenuItem[]} [more] the items of its submenu
 * @property {MenuItem[]} [row] short alternatives, such as numbers, that are shown side by side below its label
 * @property {"radio" | "checkbox"} [control] set if the item is one of several alternatives, or a switch
 * @property {boolean} [checked]
 * @property {boolean} [startsSection] true to draw a line above the item
 */

/**
 * @typedef {object} MenuView
 * @property {string} title
 * @property {{ label: string, value: string }[]} [state] the variables of the menu's subject, shown below the title
 * @property {import("./menu-position.js").Edges} anchor the box that it opens next to
 * @property {boolean} [isAboutAnchor] true if that box is the menu's subject, such as a server, and not a button
 * @property {MenuItem[]} items
 * @property {Element | null} back the element that gets the focus when the menu closes
 */

export class Menu extends BaseElement {
  static properties = {
    view: { attribute: false },
    naming: { attribute: false },
  };

  static styles = [
    base,
    controls,
    css`
      :host {
        position: fixed;
        inset: 0;
        width: auto;
        height: auto;
        margin: 0;
        padding: 0;
        border: 0;
        overflow: visible;
        background: none;
      }
      .box {
        position: absolute;
        min-width: min(190px, var(--room, 100vw));
        max-width: min(320px, var(--room, 100vw - 16px));
        max-height: calc(100vh - 16px);
        overflow: auto;
        padding: 6px;
        background: var(--raised);
        border: 1px solid var(--edge);
        border-radius: 12px;
      }
      .title {
        padding: 6px 10px 4px;
        font-size: var(--s1);
        color: var(--dim);
        overflow-wrap: anywhere;
      }
      dl {
        display: grid;
        grid-template-columns: auto minmax(0, 1fr);
        gap: 1px 16px;
        margin: 0 -6px 6px;
        padding: 0 16px 8px;
        border-bottom: 1px solid var(--line);
        font-size: var(--s1);
      }
      dl div {
        display: contents;
      }
      dt {
        color: var(--dim);
      }
      dd {
        margin: 0;
        overflow-wrap: anywhere;
        font-weight: 600;
      }
      hr {
        margin: 6px -6px;
        border: 0;
        border-top: 1px solid var(--line);
      }
      [role^="menuitem"] {
        display: block;
        width: 100%;
        text-align: left;
        border: 0;
        background: none;
        border-radius: 8px;
        padding: 4px 10px;
        min-height: 34px;
      }
      [role^="menuitem"]:hover,
      [role^="menuitem"]:focus {
        background: var(--press);
        outline-offset: -2px;
      }
      [aria-checked="true"] {
        font-weight: 650;
      }
      [role="menu"] > [aria-checked="true"]::before {
        content: "✓" / "";
        float: right;
        margin-left: 16px;
      }
      .row {
        display: flex;
        padding: 0 2px;
      }
      .row > [role] {
        min-width: 28px;
        padding: 4px 0;
        text-align: center;
      }
      .row > [aria-checked="true"]:enabled,
      .row > [aria-checked="true"]:hover:enabled {
        background: var(--ink);
        color: var(--ground);
        outline-color: var(--ground);
        outline-offset: -5px;
      }
      [aria-disabled="true"] {
        color: var(--dim);
        cursor: default;
      }
      small {
        display: block;
        font-size: var(--s1);
        color: var(--dim);
      }
      /* The variables share lines, so that a small screen still has room for every action. */
      @media (max-width: 560px), (max-height: 479px) {
        dl {
          display: flex;
          flex-wrap: wrap;
        }
        dl div {
          display: flex;
          gap: 8px;
          min-width: calc(50% - 8px);
        }
      }
      @media (max-width: 560px) {
        .box:where([data-sheet]) {
          left: 8px !important;
          right: 8px;
          max-width: none;
          top: auto !important;
          bottom: 8px;
          max-height: 80vh;
        }
        [role^="menuitem"] {
          min-height: 42px;
        }
      }
      @media ${unsafeCSS(CRAMPED)} {
        .box {
          max-height: calc(100dvh - 40px); /* leaves a strip to click on, which closes the menu */
        }
      }
    `,
  ];

  constructor() {
    super();
    /** @type {MenuView | null} */
    this.view = null;
    /** @type {import("./names.js").Naming} */
    this.naming = null;
  }

  render() {
    if (!this.view) return nothing;

    const { state = [] } = this.view;
    const items = this.view.items.map((item) => [
      item.startsSection ? html`<hr>` : nothing,
      item.row ? this.renderRow(item) : this.renderItem(item),
    ]);
    const menu = html`
      <div class="box" @keydown=${this.onKey}>
        <div class="title" id="title">${this.view.title}</div>
        ${this.renderState(state)}
        <div role="menu" aria-labelledby=${state.length > 0 ? "title state" : "title"}>
          ${items}
        </div>
      </div>`;
    return templateWithNames(menu, this.naming);
  }

  /**
   * The state is part of the menu's name, because screen readers can be set to skip descriptions.
   * @param {NonNullable<MenuView["state"]>} state
   */
  renderState(state) {
    if (state.length === 0) return nothing;

    const rows = state.map(({ label, value }) => html`<div><dt>${label}</dt><dd>${value}</dd></div>`);
    return html`<dl id="state">${rows}</dl>`;
  }

  /** @param {MenuItem} item */
  renderItem(item) {
    const note = item.enabled ? item.note : item.why;
    return html`
      <button role=${`menuitem${item.control ?? ""}`} tabindex="-1"
        aria-checked=${item.control ? item.checked === true : nothing}
        aria-haspopup=${item.more ? "menu" : nothing} aria-disabled=${!item.enabled}
        @click=${() => this.choose(item)}>
        ${item.label}${item.more ? "…" : ""}${note ? html`<small>${note}</small>` : nothing}
      </button>`;
  }

  /** @param {MenuItem} item */
  renderRow({ label, row = [] }) {
    return html`
      <div class="title" aria-hidden="true">${label}</div>
      <div class="row" role="group" aria-label=${label}>${row.map((item) => this.renderItem(item))}</div>`;
  }

  connectedCallback() {
    super.connectedCallback();
    this.popover = "manual"; // use the top layer, so that the container can't clip the menu
    // Missing before Safari 17 and Firefox 125, where the menu only covers earlier elements.
    this.showPopover?.();

    this.addEventListener("pointerdown", this.onOutside);
    this.addEventListener("contextmenu", this.onOutside);
    // The browser's Back and Forward buttons replace the view that the items act on.
    window.addEventListener("popstate", this.dismiss);
    this.sameWidth.addEventListener("change", this.dismiss);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    window.removeEventListener("popstate", this.dismiss);
    this.sameWidth.removeEventListener("change", this.dismiss);
  }

  /** A new width moves the menu's button. The height doesn't count, because a phone's bars and keyboard change it. */
  sameWidth = matchMedia(`(${innerWidth - 1}px <= width <= ${innerWidth + 1}px)`);
  dismiss = () => this.bubble("dismiss", null);

  updated() {
    this.place();
    this.items[0]?.focus();
  }

  /** @returns {HTMLElement[]} */
  get items() {
    return [.../** @type {NodeListOf<HTMLElement>} */ (this.renderRoot.querySelectorAll("[role^=menuitem]"))];
  }

  place() {
    const box = /** @type {HTMLElement | null} */ (this.renderRoot.querySelector(".box"));
    if (!box || !this.view) return;

    // A phone shows the menu as a sheet, unless that would cover its subject. An iframe's bottom may be out of sight.
    const { anchor, isAboutAnchor } = this.view;
    const room = { width: innerWidth, height: innerHeight };
    box.style.cssText = "";
    box.toggleAttribute("data-sheet", window === window.top);
    const { top, height } = box.getBoundingClientRect();
    if (isAboutAnchor && top < anchor.bottom) {
      box.removeAttribute("data-sheet");
      box.style.setProperty("--room", `${widthNextTo(anchor, height, room)}px`);
    }

    const { x, y } = menuPosition(box.getBoundingClientRect(), anchor, room, isAboutAnchor);
    const { currentCSSZoom: zoom = 1 } = box; // optional API: only a presentation zooms the page
    box.style.left = `${x / zoom}px`;
    box.style.top = `${y / zoom}px`;
  }

  /** @param {MenuItem} item */
  choose(item) {
    if (!item.enabled) return;
    this.bubble("choose", item);
  }

  /** @param {Event} event */
  onOutside(event) {
    if (event.composedPath()[0] !== this) return;
    event.preventDefault();
    this.dismiss();
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const items = this.items;
    const at = items.indexOf(/** @type {HTMLElement} */ (this.renderRoot.activeElement));
    const along = items[at]?.closest(".row")
      ? { ArrowRight: at + 1, ArrowLeft: at - 1 }[event.key]
      : undefined;
    const to = along ?? { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: items.length - 1 }[event.key];

    event.stopPropagation();
    if (event.key === "Escape" || event.key === "Tab") this.dismiss();
    else if (to !== undefined) items[(to + items.length) % items.length].focus();
    else if (/^[\p{L}\p{N}]$/u.test(event.key)) this.jump(event.key, at);
    else return;
    event.preventDefault();
  }

  /**
   * Moves the focus to the next item that starts with a letter.
   * @param {string} letter
   * @param {number} at
   */
  jump(letter, at) {
    const order = [...this.items.slice(at + 1), ...this.items.slice(0, at + 1)];
    order.find((item) => item.textContent?.trim().toLowerCase().startsWith(letter.toLowerCase()))?.focus();
  }
}

define("playground-menu", Menu);
