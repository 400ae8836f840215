// The base class for dialogs, which are modal, have a title and close on Escape. Also has a helper that
// copies a field.

import { copyText } from "./copy.js";
import { BaseElement, css, html, keepKey } from "./element.js";
import { base, controls } from "./styles.js";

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

export const dialogStyles = css`
  dialog {
    border: 1px solid var(--line);
    border-radius: 16px;
    background: var(--raised);
    color: var(--ink);
    padding: 24px;
    width: min(600px, calc(100vw - 24px));
    max-height: calc(100vh - 24px);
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
`;

export class Dialog extends BaseElement {
  static styles = [base, controls, fieldStyles, dialogStyles];

  heading = "";

  firstUpdated() {
    this.box.showModal();
    this.box.scrollTop = 0; // focusing the first button may have scrolled to the bottom
  }

  get box() {
    return /** @type {HTMLDialogElement} */ (this.renderRoot.querySelector("dialog"));
  }

  render() {
    return html`
      <dialog aria-labelledby="title" @close=${() => this.bubble("dismiss")} @click=${this.onClick}
        @keydown=${keepKey}>
        <h2 id="title">${this.heading}</h2>
        ${this.content()}
      </dialog>`;
  }

  /** @returns {unknown} */
  content() {
    return "";
  }

  /** @param {MouseEvent} event */
  onClick(event) {
    if (event.target === this.box) this.box.close();
  }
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
