// The Share dialog of a page that has no run, such as the course or a game. It offers the page's address and,
// if the page has a lesson or a program, its embed code. It doesn't need the engine.

import "./embed-box.js";
import { copyField, Dialog } from "../../ui/dialog.js";
import { define, html, nothing } from "../../ui/element.js";
import { errorMessage } from "../../ui/failure.js";
import { track } from "../../ui/pending.js";
import { formStyles } from "./dialog-styles.js";
import { attributesOf, optionsFrom, renderOptions } from "./figure-options.js";
import { renderLinkField } from "./link-field.js";
import { renderUses } from "./uses.js";

/** @typedef {{ root: string, link: string, title: string }} FigureSource */

export class PageDialog extends Dialog {
  static properties = {
    figure: { state: true },
    options: { state: true },
    status: { state: true },
  };

  static styles = [...Dialog.styles, formStyles];

  heading = "Share this page";
  address = "";
  /** @type {import("./uses.js").Use[]} */
  uses = [];
  /** @type {{ name: string, load: () => Promise<FigureSource> } | null} */
  embeddable = null;

  constructor() {
    super();
    /**
     * Null until the user asks to embed it.
     * @type {FigureSource | null}
     */
    this.figure = null;
    this.options = optionsFrom({});
    /** @type {unknown} */
    this.status = "";
  }

  firstUpdated() {
    super.firstUpdated();
    /** @type {HTMLElement | null} */ (this.renderRoot.querySelector(".field button"))?.focus();
  }

  content() {
    const { embeddable, figure } = this;
    const embed = html`<button aria-expanded=${figure !== null}
      @click=${this.embed}>${embeddable?.name}</button>`;

    return html`
      <div class="uses">
        ${embeddable ? embed : nothing}
        ${renderUses(this.uses, () => this.box.close())}
      </div>
      ${renderLinkField("here", "Opens this page", this.address, this.copy)}
      ${figure ? this.renderEmbed(figure) : nothing}
      <span class="said" role="status">${this.status}</span>`;
  }

  /** @param {FigureSource} figure */
  renderEmbed(figure) {
    const { options } = this;
    return html`
      ${renderOptions(options, (change) => (this.options = { ...options, ...change }))}
      <playground-embed .embedding=${{ ...figure, ...attributesOf(options) }}></playground-embed>`;
  }

  async embed() {
    try {
      if (this.embeddable) this.figure = await track(this.embeddable.load());
    } catch (error) {
      this.status = errorMessage(error, "This can't be embedded");
    }
  }

  /** @param {string} id */
  copy = async (id) => {
    this.status = await copyField(/** @type {HTMLInputElement} */ (this.renderRoot.querySelector(`#${id}`)));
  };
}

define("playground-share-page", PageDialog);
