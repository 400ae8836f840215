// Shows a transcript of the run up to the current moment, to paste into an issue, a chat or another tool.

import { copyText } from "../../ui/copy.js";
import { copyField, fieldStyles } from "../../ui/dialog.js";
import { BaseElement, css, define, html, nothing } from "../../ui/element.js";
import { base, controls } from "../../ui/styles.js";
import { FORMS } from "./transcript/transcript.js";

/**
 * Returns the transcript in the given format. It calls `oncut` with a note for the user if a limit leaves out events.
 * @typedef {(form: string, oncut?: (note: string) => void) => Promise<string>} Write
 */

/** The longest preview, in characters. Laying out text takes about 40 bytes for each, and a transcript may have millions. */
const MAX_PREVIEW = 100_000;
const PREVIEW_NOTE = "This preview only shows the start. Press Copy to get the rest too.";

export class TranscriptBox extends BaseElement {
  static properties = {
    forms: { attribute: false },
    write: { attribute: false },
    form: { attribute: false },
    text: { attribute: false },
    preview: { attribute: false },
    cutNote: { attribute: false },
    status: { attribute: false },
    open: { attribute: false },
  };

  static styles = [
    base,
    controls,
    fieldStyles,
    css`
      .row {
        display: flex;
        gap: 8px;
        margin-bottom: 8px;
      }
      select {
        flex: 1;
        min-width: 0;
      }
    `,
  ];

  constructor() {
    super();
    /** The keys of the available formats. */
    this.forms = Object.keys(FORMS);
    /** @type {Write | null} */
    this.write = null;
    this.form = "markdown";
    this.text = "";
    this.preview = "";
    /** Says what a limit has left out of `text`. */
    this.cutNote = "";
    /** Resolves once `text` is in the chosen format. */
    this.loading = Promise.resolve();
    this.status = "";
    this.open = false;
  }

  /** @param {Map<string, unknown>} changed */
  updated(changed) {
    if (this.open && ["write", "form", "open"].some((name) => changed.has(name)))
      this.loading = this.loadText();
  }

  async loadText() {
    const { write, form } = this;
    let cutNote = "";
    const text = await write?.(form, (note) => (cutNote = note)).catch(
      (error) => `${error instanceof Error ? error.message : error}`,
    );
    if (write !== this.write || form !== this.form) return;

    this.text = text ?? "";
    this.cutNote = cutNote;
    this.preview = previewOf(this.text);
  }

  render() {
    if (!this.write) return nothing;

    /** @param {{ target: HTMLDetailsElement }} event */
    const onToggle = ({ target }) => {
      this.open = target.open;
    };
    /** @param {{ target: HTMLSelectElement }} event */
    const onFormat = ({ target }) => {
      this.form = target.value;
      this.status = "";
    };

    const note = this.preview === this.text ? "" : PREVIEW_NOTE;

    return html`
      <details @toggle=${onToggle}>
        <summary>Transcript</summary>
        <div class="row">
          <select aria-label="Transcript format" @change=${onFormat}>
            ${this.forms.map((form) => html`<option value=${form}>${FORMS[form].name}</option>`)}
          </select>
          <button aria-label="Copy the transcript" @click=${this.copy}>Copy</button>
        </div>
        <textarea aria-label="Transcript text" readonly spellcheck="false" .value=${this.preview}></textarea>
        <span class="said" role="status">${this.status || note} ${this.cutNote}</span>
      </details>`;
  }

  async copy() {
    await this.loading;
    this.status = (await copyText(this.text)) ? "Copied the transcript." : "";
    if (this.status) return;

    // The browser didn't allow it, so the user has to copy all of the text from the field.
    this.preview = this.text;
    await this.updateComplete;
    const field = this.renderRoot.querySelector("textarea");
    if (field) this.status = await copyField(field);
  }
}

/**
 * Returns a transcript, or its first lines and a note, which then shows in anything that is pasted from the preview.
 * @param {string} text
 */
function previewOf(text) {
  if (text.length <= MAX_PREVIEW) return text;
  return `${text.slice(0, text.lastIndexOf("\n", MAX_PREVIEW))}\n[${PREVIEW_NOTE}]\n`;
}

define("playground-transcript", TranscriptBox);
