// The Share dialog. It offers links to the current run, to which the user can add a title and a caption, or just
// the page's address if there is no run. Embedding, presenting and planning a lecture start here too.

import { copyField, Dialog } from "../ui/dialog.js";
import { css, define, html, nothing } from "../ui/element.js";
import { errorMessage } from "../ui/failure.js";
import { renderCode } from "./qr-code.js";
import { siteAddress } from "./site-address.js";

/**
 * Everything the dialog offers: full URLs, the scenario text, an SVG image and a transcript writer if
 * available, and a QR code for phones. If there is no code, `says` explains why.
 * @typedef {{
 *   here: string,
 *   whole: string,
 *   text: string,
 *   picture: string,
 *   write: import("./transcript-box.js").Write | null,
 *   forms: string[],
 *   phone: { code: import("./qr-code.js").QrCode | null, says: string } | null,
 * }} SharedRun
 */

/**
 * Another way to share, as a button's handler or a link's URL.
 * @typedef {{ name: string, open?: () => unknown, href?: string }} Use
 */

const NORMAL_NOTE = "Anyone with this link sees the same run, event by event.";
const FILE_NOTE =
  "This page was opened from a file, so its links only work on this computer. To open the run elsewhere, add the part starting with # to the file's address there.";

/** Matches the links of runs that are too large for a short link and are stored as text instead. */
const LONG_LINK = /#text\d*=/;
const LONG_LINK_NOTE =
  "Email and chat apps may truncate a link this long. Send the scenario text from the bottom of this dialog instead. It can be pasted into the Text tab.";

/** The maximum lengths of the title and caption, in characters. */
const MAX_LENGTH = { title: 80, sentence: 200 };

export class ShareDialog extends Dialog {
  static properties = {
    run: { attribute: false },
    name: { attribute: false },
    reword: { attribute: false },
    said: { attribute: false },
  };

  static styles = [
    ...Dialog.styles,
    css`
      label {
        display: block;
        margin: 12px 0 4px;
        font-weight: 600;
      }
      .field {
        display: flex;
        gap: 8px;
      }
      input {
        flex: 1;
        width: 100%;
        min-width: 0;
      }
      .media {
        display: flex;
        gap: 22px;
        align-items: start;
        flex-wrap: wrap;
        margin: 16px 0 0;
      }
      .phone {
        width: 152px;
      }
      .phone:not(:has(.qr)) {
        order: 1;
        width: 100%;
        color: var(--dim);
        font-size: var(--s1);
      }
      .phone p {
        margin-top: 6px;
      }
      .qr {
        display: block;
        width: 152px;
        border: 1px solid var(--line);
        border-radius: 8px;
        box-sizing: border-box;
      }
      .uses {
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
        margin-bottom: 16px;
        padding-bottom: 16px;
        border-bottom: 1px solid var(--line);
      }
      .uses > * {
        display: grid;
        flex: 1 0 auto;
        place-items: center;
        min-height: 40px;
        padding: 4px 12px;
        border: 1px solid var(--line);
        border-radius: 8px;
        color: inherit;
        font-weight: 600;
        text-decoration-line: none;
      }
      .uses a:hover {
        background: var(--press);
      }
      playground-picture {
        flex: 1 1 200px;
      }
    `,
  ];

  /** @type {Use[]} */
  uses = [];
  /** The link to offer if there is no run. */
  address = "";
  /**
   * Resolves when the links are up to date.
   * @type {Promise<void>}
   */
  making = Promise.resolve();
  /** Counts edits to the title and caption, so that stale updates can be skipped. */
  edition = 0;

  heading = "Share this run";

  constructor() {
    super();
    /** @type {SharedRun | null} */
    this.run = null;
    /** The run's title. */
    this.name = "";
    /**
     * Rebuilds the shared run with a title and caption. Null if the run can't have them.
     * @type {((title: string, sentence: string) => Promise<SharedRun>) | null}
     */
    this.reword = null;
    /** @type {string | import("lit").TemplateResult} */
    this.said = "";
  }

  content() {
    return html`
      <div class="uses">${this.uses.map((use) => this.renderUse(use))}</div>
      ${this.run ? this.renderRun(this.run) : this.renderField("here", "Opens this page", this.address)}
      <div class="row end">
        <span class="said" role="status">${this.said}</span>
        <button @click=${() => this.box.close()}>Close</button>
      </div>`;
  }

  /** @param {Use} use */
  renderUse({ name, open, href }) {
    const choose = () => {
      this.box.close();
      open?.();
    };
    return href
      ? html`<a href=${href} @click=${choose}>${name}</a>`
      : html`<button @click=${choose}>${name}</button>`;
  }

  /** @param {SharedRun} run */
  renderRun(run) {
    const words = LONG_LINK.test(run.whole) ? LONG_LINK_NOTE : siteAddress() ? NORMAL_NOTE : FILE_NOTE;
    return html`
      <p class="dim">${words}</p>
      ${this.reword ? this.renderWords() : nothing}
      ${this.renderField("here", "Opens at this moment", run.here)}
      ${this.renderField("whole", "Opens at the beginning", run.whole)}
      <div class="media">
        ${run.phone ? html`<div class="phone">${run.phone.code ? renderCode(run.phone.code) : nothing}<p>${run.phone.says}</p></div>` : nothing}
        <playground-picture .svg=${run.picture} .name=${this.name} .latest=${this.latestPicture}></playground-picture>
      </div>
      <playground-transcript .write=${run.write} .forms=${run.forms}></playground-transcript>
      <details><summary>Scenario text</summary><textarea id="text" aria-label="Scenario text" readonly .value=${run.text}></textarea></details>`;
  }

  renderWords() {
    return html`
      <label for="title-field">Title</label>
      <input id="title-field" type="text" maxlength=${MAX_LENGTH.title} .value=${this.name} @input=${this.onWords}>
      <label for="sentence">Caption <span>Shown at this moment</span></label>
      <input id="sentence" type="text" maxlength=${MAX_LENGTH.sentence} placeholder="There are two leaders. Which one can still commit?" @input=${this.onWords}>`;
  }

  /**
   * @param {string} id
   * @param {string} name
   * @param {string} value
   */
  renderField(id, name, value) {
    return html`
      <label for=${id}>${name}</label>
      <div class="field">
        <input id=${id} type="text" readonly .value=${value} @focus=${(/** @type {FocusEvent} */ event) => /** @type {HTMLInputElement} */ (event.target).select()}>
        <button class=${id === "here" ? "first" : ""} ?autofocus=${id === "here"} aria-label="Copy the link that ${name.toLowerCase()}" @click=${() => this.copy(id)}>Copy</button>
      </div>`;
  }

  /**
   * @param {string} id
   * @returns {HTMLInputElement}
   */
  field(id) {
    return /** @type {HTMLInputElement} */ (this.renderRoot.querySelector(`#${id}`));
  }

  /** Regenerates the links, coalescing keystrokes that arrive in the meantime. */
  onWords = () => {
    this.edition += 1;
    const { edition } = this;
    this.making = this.making.then(() => (edition === this.edition ? this.make() : undefined));
  };

  latestPicture = async () => {
    await this.making;
    return this.run?.picture ?? "";
  };

  async make() {
    try {
      this.run = (await this.reword?.(this.field("title-field").value, this.field("sentence").value)) ?? null;
      this.said = "";
    } catch (error) {
      this.said = errorMessage(error);
    }
  }

  /** @param {string} id */
  async copy(id) {
    await this.making;
    this.renderNow(); // so that the field holds the latest link
    this.said = await copyField(this.field(id));
  }
}

define("playground-share", ShareDialog);
