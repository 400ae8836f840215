// Shows an image, with buttons to copy or save it.

import { BaseElement, css, define, html } from "../../ui/element.js";
import { errorMessage } from "../../ui/failure.js";
import { base, controls } from "../../ui/styles.js";
import { pngOf } from "../../views/draw/png.js";
import { download } from "./download.js";

export class PictureBox extends BaseElement {
  static properties = {
    svg: { attribute: false },
    name: { attribute: false },
    status: { attribute: false },
  };

  static styles = [
    base,
    controls,
    css`
      img {
        display: block;
        width: 100%;
        height: var(--picture-height, 152px);
        object-fit: var(--picture-fit, cover);
        object-position: top;
        border: 1px solid var(--line);
        border-radius: 8px;
      }
      .row {
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
        margin-top: 8px;
      }
    `,
  ];

  alt = "A picture of this moment";
  /** The object URL of the displayed image. */
  address = "";

  constructor() {
    super();
    /** The image as an SVG file, or an empty string if it couldn't be drawn. */
    this.svg = "";
    /** The run's title. */
    this.name = "";
    /** @type {string | import("lit").TemplateResult} */
    this.status = "";
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    URL.revokeObjectURL(this.address);
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (!changed.has("svg") || !this.svg) return;
    URL.revokeObjectURL(this.address);
    this.address = URL.createObjectURL(new Blob([this.svg], { type: "image/svg+xml" }));
  }

  render() {
    if (!this.svg) return html`<p class="said">This moment can't be drawn as a picture.</p>`;
    return html`
      <img src=${this.address} alt=${this.alt}>
      <div class="row">
        <button @click=${this.copy}>Copy picture</button>
        <button aria-label="Save the picture as PNG" @click=${this.savePng}>PNG</button>
        <button aria-label="Save the picture as SVG" @click=${this.saveSvg}>SVG</button>
      </div>
      <p class="said" role="status">${this.status}</p>`;
  }

  async copy() {
    try {
      await navigator.clipboard.write([new ClipboardItem({ "image/png": pngOf(this.svg) })]); // optional API: caught below
      this.status = "Copied.";
    } catch {
      this.status = "This browser doesn't let pages copy pictures. Save it instead.";
    }
  }

  async savePng() {
    try {
      download(await pngOf(this.svg), this.name, "png");
    } catch (error) {
      this.status = errorMessage(error);
    }
  }

  saveSvg() {
    download(new Blob([this.svg], { type: "image/svg+xml" }), this.name, "svg");
  }
}

define("playground-picture", PictureBox);
