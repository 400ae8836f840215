// The base class for dialogs, which are modal, have a title and close on Escape or Back. Also has a helper
// that copies a field.

import { copyText } from "./copy.js";
import { BaseElement, css, html, stopKeyPropagation, unsafeCSS } from "./element.js";
import { addDialogEntry } from "./history.js";
import { CRAMPED } from "./media-queries.js";
import { delay } from "./pending.js";
import { base, controls } from "./styles.js";

/** How long screen readers get to take in the page again after a dialog has closed, in milliseconds. */
const REFOCUS_DELAY_MS = 300;

/** Styles for dialog content: text to copy, collapsible sections and status messages. */
export const fieldStyles = css`
  textarea {
    display: block;
    width: 100%;
    height: 112px;
    padding: 8px 12px;
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--ground);
    color: inherit;
    font:
      var(--s1) / 1.45 ui-monospace,
      Menlo,
      Consolas,
      monospace;
    resize: vertical;
    overflow-wrap: anywhere;
  }
  summary {
    margin-top: 12px;
    min-height: 28px;
    cursor: pointer;
    font-weight: 600;
  }
  .said,
  label span {
    color: var(--dim);
    font-size: var(--s1);
    font-weight: 400;
  }
  .said {
    display: block;
    min-height: 24px;
  }
`;

const dialogStyles = css`
  dialog {
    border: 1px solid var(--line);
    border-radius: 16px;
    background: var(--raised);
    color: var(--ink);
    padding: 24px;
    width: min(600px, calc(100vw - 24px));
    max-height: calc(100dvh - 24px);
    font-size: var(--s2);
    line-height: 1.45;
  }
  dialog::backdrop {
    background: rgb(0 0 0 / 32%);
  }
  h2 {
    font-size: var(--s3);
    margin-bottom: 12px;
    line-height: 1.2;
  }
  #title {
    outline: none;
  }
  .close {
    position: sticky;
    top: -12px;
    z-index: 1;
    float: right;
    display: grid;
    place-items: center;
    width: 40px;
    height: 40px;
    margin: -8px -12px 0 0;
    padding: 0;
    border: 0;
    background: var(--raised);
  }
  svg.icon {
    position: static;
    flex: none;
    width: 14px;
    height: 14px;
    fill: none;
    stroke: currentColor;
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .row {
    display: flex;
    gap: 8px;
    align-items: center;
    flex-wrap: wrap;
    margin-top: 14px;
  }
  .end {
    justify-content: flex-end;
  }
  @media ${unsafeCSS(CRAMPED)} {
    dialog {
      max-width: none;
      padding: 12px;
    }
    .close {
      margin-right: -8px;
    }
  }
`;

export class Dialog extends BaseElement {
  static styles = [base, controls, fieldStyles, dialogStyles];

  heading = "";
  wasPressedOutside = false;
  wasClicked = false;

  firstUpdated() {
    this.box.showModal();
    this.box.addEventListener("click", (event) => this.onClick(event), { capture: true });
    const removeEntry = addDialogEntry(() => this.box.close());
    this.box.addEventListener("close", removeEntry);
    this.box.addEventListener("close", () => {
      const opener = focusedElement();
      delay(() => renewFocus(opener), REFOCUS_DELAY_MS);
    });
  }

  get box() {
    return /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector("dialog"));
  }

  /** The heading takes the focus, so that Space scrolls the dialog instead of closing it. */
  render() {
    return html`
      <dialog aria-labelledby="title" @close=${() => this.bubble("dismiss")}
        @pointerdown=${this.onPress} @keydown=${stopKeyPropagation}>
        <button class="close" aria-label="Close" @click=${() => this.box.close()}>
          <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d="M2 2l12 12m0-12L2 14"></path></svg>
        </button>
        <h2 id="title" tabindex="-1" autofocus>${this.heading}</h2>
        ${this.content()}
      </dialog>`;
  }

  /** @returns {unknown} */
  content() {
    return "";
  }

  /**
   * A click's target is the dialog itself on the backdrop, but also on its padding and at the end of a drag.
   * @param {PointerEvent} event
   */
  onPress({ x, y }) {
    const { left, right, top, bottom } = this.box.getBoundingClientRect();
    this.wasPressedOutside = x < left || x > right || y < top || y > bottom;
  }

  /** @param {MouseEvent} event */
  onClick(event) {
    // The second half of a double click that opened the dialog may land on the backdrop or on any button.
    this.wasClicked ||= event.detail <= 1;
    if (!this.wasClicked) event.stopPropagation();
    else if (this.wasPressedOutside && event.target === this.box) this.box.close();
  }
}

/** Returns the element that has the focus, even inside shadow roots. */
export function focusedElement() {
  let focused = document.activeElement;
  while (focused?.shadowRoot?.activeElement) focused = focused.shadowRoot.activeElement;
  return focused;
}

/**
 * Focuses an element again, unless the user has moved on. Orca misses the focus that a closing dialog hands back.
 * @param {Element | null} element
 */
async function renewFocus(element) {
  if (!(element instanceof HTMLElement) || element !== focusedElement()) return;

  // The browser has to publish a frame without the focus, or it would report no change.
  element.blur();
  await new Promise(requestAnimationFrame);
  await new Promise(requestAnimationFrame);
  if (document.activeElement === document.body) element.focus({ preventScroll: true });
}

/**
 * Copies a field's text.
 * @param {HTMLInputElement | HTMLTextAreaElement} field
 * @returns {Promise<string>} the message to show the user
 */
export async function copyField(field) {
  if (await copyText(field.value)) return "Copied.";
  field.focus();
  field.select();
  return "Press Ctrl+C to copy it.";
}
